package dev.troupe.app.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.Screen;
import dev.troupe.app.audit.AuditClient;
import dev.troupe.app.backup.Backup;
import dev.troupe.app.backup.BackupFolder.Service;
import dev.troupe.app.backup.FolderSave;
import dev.troupe.app.backup.FormerFile;
import dev.troupe.app.backup.Restore;
import dev.troupe.app.backup.Selection;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.json.Json;
import dev.troupe.app.kv.StoreClient;
import dev.troupe.app.options.BaseCommand;
import dev.troupe.app.options.StoreOptions;
import dev.troupe.app.place.RestoreMark.Source;
import dev.troupe.app.restore.MarkClient;
import dev.troupe.app.restore.RestoreRun;
import dev.troupe.net.audit.Action;
import dev.troupe.net.audit.AuditEvent;
import dev.troupe.raft.kv.BackupFile.Header;
import dev.troupe.shards.StoreNode;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code backup} and {@code restore}. */
final class BackupCommands {

  private BackupCommands() {}

  /** The values of {@code --only}. */
  static final class Services implements ITypeConverter<Service>, Iterable<String> {
    @Override
    public Service convert(String role) {
      return Service.ALL.stream()
          .filter(it -> it.role().equalsIgnoreCase(role))
          .findFirst()
          .orElseThrow(
              () ->
                  new TypeConversionException(
                      "expected one of " + Service.ALL + " but was '" + role + "'"));
    }

    @Override
    public Iterator<String> iterator() {
      return Service.ALL.stream().map(Service::role).iterator();
    }
  }

  /** What both have. */
  abstract static class Base extends BaseCommand {
    @Mixin StoreOptions options;

    @Parameters(
        arity = "0..1",
        paramLabel = "FILE",
        description = "The backup: a file of the store, or a folder.")
    Path file;

    @Option(
        names = "--only",
        split = ",",
        paramLabel = "SERVICE",
        converter = Services.class,
        completionCandidates = Services.class,
        description = "Only these services of a folder: ${COMPLETION-CANDIDATES}.")
    List<Service> only = new ArrayList<>();

    @Option(
        names = "--auth",
        paramLabel = "FILE",
        description =
            "A file with USER:PASSWORD of a super-user of ZooKeeper (default: the value of TROUPE_ZK_AUTH).")
    Path authFile;

    @Option(names = "--json", description = "Print one JSON object and nothing else.")
    private boolean json;

    final ObjectNode result = Json.MAPPER.createObjectNode();

    abstract void work() throws IOException;

    @Override
    public final Integer call() throws IOException {
      work();
      if (json) {
        println(result.toPrettyString());
      }
      return result.has("failed") ? ExitCode.FAILED : ExitCode.OK;
    }

    /** Before the work, which may be interrupted, or may end the command's own login. */
    void audit(Action action, Map<String, Object> more) {
      Map<String, Object> details = new TreeMap<>(more);
      details.put("file", file == null ? "" : file.toAbsolutePath().normalize().toString());
      details.put("only", only.stream().map(Service::role).toList());
      details.put(AuditEvent.OUTCOME, AuditEvent.BEGUN);
      new AuditClient(options::localCluster).report(action, details, err());
    }

    /** Tells of a failure after which the command goes on. */
    void fail(Screen screen, String what, String why) {
      result.withObject("/failed").put(what, why);
      screen.line("troupe: " + (why.startsWith(what + ":") ? why : what + ": " + why));
    }

    /** The file behind any links; a pipe or a device can be neither replaced nor read twice. */
    Path regularFile() throws IOException {
      if (Files.exists(file) && !Files.isRegularFile(file)) {
        throw CommandFailure.usage(
            file
                + " is not a regular file"
                + (Files.isDirectory(file) ? "; --all takes a folder" : ""));
      }
      return Disk.realPath(file);
    }

    Restore checked(Path name, FileChannel channel) {
      try {
        return new Restore(channel, screen());
      } catch (IOException e) {
        throw CommandFailure.failed(name + ": " + e.getMessage() + "; nothing was written", e);
      }
    }

    void requireFile() {
      if (file == null) {
        throw CommandFailure.usage("name the backup: FILE is missing");
      }
    }

    static String restored(StoreClient store) {
      return String.format(Locale.ROOT, "restored; the store has %,d now", Restore.keysIn(store));
    }

    void saved(Path name, Header header) throws IOException {
      report(name, header, String.format(Locale.ROOT, "%,d bytes", Files.size(name)));
    }

    void report(Path name, Header header, String what) {
      Instant taken = Instant.ofEpochMilli(header.timeMillis());
      result.putObject("store").put("taken", taken.toString()).put("keys", header.keys());
      say("%s: %,d keys as of %s, %s", name, header.keys(), taken, what);
    }

    void say(String format, Object... values) {
      if (!json) {
        println(String.format(Locale.ROOT, format, values));
      }
    }
  }

  @Command(
      name = "backup",
      description = {
        "Copies the services' data while the cluster serves.",
        "Without --all or --only, FILE gets the store's keys, values and deadlines of one moment. "
            + "An existing backup is replaced only when the new one is whole."
      })
  static final class Save extends Base {
    @Option(
        names = "--all",
        description =
            "FILE is a folder for all services that --only lists. "
                + "Each backup adds a generation, and copies only the files' new bytes.")
    private boolean all;

    @Option(
        names = "--keep",
        paramLabel = "N",
        description =
            "How many generations the folder keeps from now on (at first "
                + FolderSave.USUAL_KEEP
                + ").")
    private Integer keep;

    @Option(
        names = "--force",
        description = "Go on in another cluster's folder, or replace a file by an empty backup.")
    private boolean force;

    @Option(names = "--list", description = "Only list the folder's generations.")
    private boolean list;

    @Option(
        names = "--verify",
        description = "Only read all generations, and name what is damaged.")
    private boolean verify;

    @Option(names = "--delete", paramLabel = "N", description = "Only delete this generation.")
    private Integer delete;

    @Override
    void work() throws IOException {
      requireFile();
      boolean toFolder = all || !only.isEmpty();
      if (Stream.of(toFolder || force, list, verify, delete != null).filter(given -> given).count()
          > 1) {
        throw CommandFailure.usage(
            "give only one of --list, --verify and --delete, and without --all, --only or --force");
      } else if (keep != null && (keep < 1 || !toFolder)) {
        throw CommandFailure.usage("--keep must be at least 1, and needs --all or --only");
      }
      FolderBackups folder = new FolderBackups(this, screen());
      if (list) {
        folder.list();
      } else if (verify) {
        folder.verify();
      } else if (delete != null) {
        folder.delete(delete);
      } else if (toFolder) {
        audit(Action.BACKUP, Map.of("all", all));
        folder.save(Optional.ofNullable(keep), force);
      } else {
        audit(Action.BACKUP, Map.of("all", false));
        saveStore(regularFile(), screen());
      }
    }

    private void saveStore(Path target, Screen screen) throws IOException {
      Backup.Approval approval =
          header -> {
            if (!force) {
              FormerFile.ofStore(target)
                  .protect(
                      header.keys(),
                      options.isRemote() ? Optional.empty() : Optional.of(options.localCluster()),
                      screen);
            }
          };
      try (StoreClient store = options.client()) {
        saved(file, new Backup(store::read, screen).to(target, approval));
      }
    }
  }

  @Command(
      name = "restore",
      description = {
        "Writes a backup into a running cluster that has none of its data.",
        "The cluster may have any size. The command checks the whole backup first."
      })
  static final class Load extends Base {
    @Option(names = "--check", description = "Only check the backup; needs no cluster.")
    boolean check;

    @Option(
        names = "--resume",
        description =
            "Finish a restore that broke off. Without one, keep the files that are there, and add the others.")
    private boolean resume;

    @Option(
        names = "--abandon",
        description = "Give an unfinished restore up, and let clients use what it has written.")
    private boolean abandon;

    @Option(
        names = "--generation",
        paramLabel = "N",
        description = "One of `backup --list` (default: the newest backup of each service).")
    private Integer generation;

    @Option(
        names = "--path",
        paramLabel = "PATH",
        description = "Only this file, folder or znode, with all below it.")
    private String path = "/";

    @Option(names = "--to", paramLabel = "PATH", description = "Restore --path under this path.")
    private String to;

    @Option(
        names = "--add-users",
        split = ",",
        paramLabel = "NAME",
        description =
            "Add these users, whom a restore leaves out since they may have been removed.")
    private List<String> addUsers = new ArrayList<>();

    @Override
    void work() throws IOException {
      if (abandon) {
        abandon();
        return;
      }
      requireFile();
      Selection selection = new Selection(path, to == null ? path : to);
      if (!check) {
        audit(Action.RESTORE, Map.of("path", path, "to", to == null ? path : to));
      }
      if (Files.isDirectory(file)) {
        new FolderBackups(this, screen())
            .load(
                Optional.ofNullable(generation),
                selection,
                check,
                resume,
                Set.copyOf(addUsers),
                arguments());
        return;
      }
      if (!addUsers.isEmpty()
          || !only.isEmpty()
          || generation != null
          || !selection.equals(Selection.ALL)) {
        throw CommandFailure.usage(
            "--add-users, --generation, --path and --only need the folder of a backup, not "
                + file);
      }
      try (FileChannel channel = FileChannel.open(regularFile())) {
        Restore restore = checked(file, channel);
        if (check) {
          report(file, restore.header(), "undamaged");
        } else {
          restore(restore);
        }
      }
    }

    private void restore(Restore keys) throws IOException {
      RestoreRun run = new RestoreRun(MarkClient.ofStore(options::client));
      Set<String> store = Set.of(StoreNode.ROLE);
      Source source = new Source(keys.id(), arguments(), store);
      try (StoreClient client = options.client()) {
        if (!run.goesOn(source, resume)) {
          keys.requireFit(client);
        }
      }
      run.carryOut(source, store, () -> keys.into(options::client, run));
      try (StoreClient client = options.client()) {
        report(file, keys.header(), restored(client));
      }
    }

    private List<String> arguments() {
      List<String> all = new ArrayList<>(List.of(file.toAbsolutePath().normalize().toString()));
      only.forEach(service -> all.add("--only=" + service.role()));
      addUsers.forEach(name -> all.add("--add-users=" + name));
      if (!path.equals("/")) {
        all.addAll(List.of("--path=" + path, "--to=" + (to == null ? path : to)));
      }
      return all;
    }

    private void abandon() throws IOException {
      if (file != null || resume || check) {
        throw CommandFailure.usage("--abandon takes no FILE, --resume or --check");
      }
      audit(Action.RESTORE, Map.of("abandon", true));
      boolean ofStore =
          options.isRemote() || (!only.isEmpty() && only.stream().allMatch(Service::isStore));
      String services =
          new RestoreRun(
                  ofStore
                      ? MarkClient.ofStore(options::client)
                      : MarkClient.of(options.localCluster()))
              .abandon();
      result.put("abandoned", services);
      say("the restore is given up; %s may have only a part of the backup", services);
    }
  }
}
