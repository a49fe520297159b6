package dev.troupe.app.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.Screen;
import dev.troupe.app.backup.BackupFolder;
import dev.troupe.app.backup.BackupFolder.Service;
import dev.troupe.app.backup.BackupListener;
import dev.troupe.app.backup.Catalog;
import dev.troupe.app.backup.Clients;
import dev.troupe.app.backup.FolderRestore;
import dev.troupe.app.backup.FolderSave;
import dev.troupe.app.backup.LiveCluster;
import dev.troupe.app.backup.Report;
import dev.troupe.app.backup.Selection;
import dev.troupe.app.client.DataPortAccess;
import dev.troupe.app.client.LastBackup;
import dev.troupe.app.kv.StoreClient;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.users.UsersClient;
import dev.troupe.app.zookeeper.cli.ZkCommand;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * {@code backup} and {@code restore} with a folder, which holds generations of several services.
 */
record FolderBackups(BackupCommands.Base command, Screen screen) {

  void save(Optional<Integer> keep, boolean force) throws IOException {
    LiveCluster cluster = liveCluster(chosen().isEmpty());
    try (BackupFolder folder = BackupFolder.toWrite(command.file, clients())) {
      Printer printer =
          new Printer(
              command,
              screen,
              (service, report) ->
                  service.isStore()
                      ? String.format(Locale.ROOT, "%,d bytes", report.bytes())
                      : String.format(Locale.ROOT, "%,d bytes copied", report.copied()));
      new FolderSave(folder, cluster, printer).run(chosen(), keep, force);
    }
    if (chosen().isEmpty() && !command.result.has("failed")) {
      LastBackup.report(cluster.known(), screen::line);
    }
  }

  void load(
      Optional<Integer> generation,
      Selection selection,
      boolean checkOnly,
      boolean resume,
      Set<String> vouched,
      List<String> arguments)
      throws IOException {
    try (BackupFolder folder = BackupFolder.toRead(command.file, clients())) {
      Printer printer =
          new Printer(
              command, screen, (service, report) -> checkOnly ? "undamaged" : restored(service));
      FolderRestore restore = new FolderRestore(folder, generation, chosen(), selection, printer);
      if (checkOnly) {
        restore.reportCheck();
      } else {
        restore.into(
            restore.isOfStoreAlone() && command.options.isRemote()
                ? LiveCluster.ofRemoteStore()
                : liveCluster(chosen().isEmpty() && !restore.isOfStoreAlone()),
            resume,
            vouched,
            arguments,
            command.options::client);
      }
    }
  }

  /** Refuses an ordinary user once and before any work, and not once for each service. */
  private LiveCluster liveCluster(boolean allServices) {
    KnownCluster known = command.options.localCluster();
    LiveCluster cluster = LiveCluster.ask(known);
    if (allServices) {
      DataPortAccess.requireAdministrator(known);
    }
    return cluster;
  }

  private String restored(Service service) {
    if (service.role().equals(UsersClient.NAME)) {
      return "restored as listed";
    } else if (!service.isStore()) {
      return "restored";
    }
    try (StoreClient store = command.options.client()) {
      return BackupCommands.Base.restored(store);
    }
  }

  void list() throws IOException {
    try (BackupFolder folder = BackupFolder.toRead(command.file, clients())) {
      command.say("%s", new Catalog(folder).list(command.result.putArray("generations")));
    }
  }

  void verify() throws IOException {
    try (BackupFolder folder = BackupFolder.toRead(command.file, clients())) {
      ArrayNode sound = command.result.putArray("undamaged");
      for (int number :
          new Catalog(folder).verify((what, why) -> command.fail(screen, what, why))) {
        sound.add(number);
        command.say("generation %d: undamaged", number);
      }
    }
  }

  void delete(int number) throws IOException {
    try (BackupFolder folder = BackupFolder.toChange(command.file, clients())) {
      new Catalog(folder).delete(number);
      command.result.put("deleted", number);
      command.say("generation %d: deleted", number);
    }
  }

  private List<Service> chosen() {
    return command.only.stream().distinct().sorted().toList();
  }

  private Clients clients() {
    return new Clients(
        command.options::client,
        ZkCommand.secret("--auth", command.authFile, "TROUPE_ZK_AUTH"),
        screen);
  }

  private record Printer(
      BackupCommands.Base command, Screen screen, BiFunction<Service, Report, String> ending)
      implements BackupListener {
    @Override
    public void done(Service service, int generation, Report report) {
      ObjectNode json =
          command
              .result
              .putObject(service.toString())
              .put("generation", generation)
              .put("taken", report.taken().toString())
              .put(service.things(), report.files());
      String size = "";
      if (!service.isStore()) {
        json.put("bytes", report.bytes()).put("copiedBytes", report.copied());
        size = String.format(Locale.ROOT, " with %,d bytes", report.bytes());
      }
      command.say(
          "%s: %,d %s%s as of %s (generation %d), %s",
          service.in(command.file),
          report.files(),
          service.things(),
          size,
          report.taken(),
          generation,
          ending.apply(service, report));
    }

    @Override
    public void changed(String what, String how) {
      command.result.withObject("/changes").put(what, how);
      command.say("%s: %s", what, how);
    }

    @Override
    public void leftOut(String service, String why) {
      command.result.withObject("/leftOut").put(service, why);
      command.say("left out: %s (%s)", service, why);
    }

    @Override
    public void failed(String what, String why) {
      command.fail(screen, what, why);
    }
  }
}
