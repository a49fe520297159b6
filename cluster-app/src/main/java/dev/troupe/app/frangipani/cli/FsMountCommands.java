package dev.troupe.app.frangipani.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.TextTable;
import dev.troupe.app.frangipani.FileErrors;
import dev.troupe.app.frangipani.MountLosses;
import dev.troupe.app.frangipani.MountLosses.Mark;
import dev.troupe.app.frangipani.MountProcess;
import dev.troupe.app.json.Json;
import dev.troupe.app.options.BaseCommand;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.frangipani.mount.FuseMount;
import dev.troupe.frangipani.mount.MountPoint;
import dev.troupe.frangipani.rescue.SavedLoss;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Commands that make Frangipani a local folder. */
final class FsMountCommands {
  private FsMountCommands() {}

  abstract static class Base extends BaseCommand {
    @ParentCommand FsCommand fs;

    @Parameters(paramLabel = "FOLDER", description = "The local folder.")
    private Path folder;

    final ObjectNode result = Json.MAPPER.createObjectNode();

    /** Returns the exit status. */
    abstract int work(MountPoint point, MountLosses losses)
        throws IOException, InterruptedException;

    @Override
    public final Integer call() throws InterruptedException {
      if (folder.toString().isEmpty()) {
        throw CommandFailure.usage("a path is empty");
      }
      try {
        MountPoint point = MountPoint.of(folder);
        result.put("folder", point.folder().toString());
        return work(point, new MountLosses(point));
      } catch (IOException e) {
        throw CommandFailure.failed(FileErrors.message(e), e);
      } catch (FrangipaniException e) {
        throw CommandFailure.failed(e.getMessage(), e);
      }
    }

    /** Adds the losses to the result, and returns them in words. */
    String show(List<MountLosses.Entry> entries) {
      List<SavedLoss> all = entries.stream().map(MountLosses.Entry::loss).toList();
      result.set(
          "lost",
          Json.MAPPER.valueToTree(all.stream().flatMap(it -> it.paths().stream()).toList()));
      return MountLosses.describe(all);
    }

    void say(String line) {
      println(fs.json ? TextTable.encodable(result.toPrettyString()) : line);
    }
  }

  @Command(
      name = "mount",
      description = {
        "Mounts the files in an empty folder, for all programs.",
        "It needs Linux and the package fuse3. `fs unmount`, Ctrl-C and SIGTERM write all changes, and end it."
      })
  static final class Mount extends Base {
    @Option(
        names = "--detach",
        description = "Return once it is mounted, and go on in the background.")
    private boolean detach;

    @Option(names = "--read-only", description = "Refuse all changes.")
    private boolean readOnly;

    @Option(
        names = "--sync-close",
        description = "Make close wait until the file is durable, as on NFS.")
    private boolean syncClose;

    @Option(
        names = "--rescue-folder",
        paramLabel = "DIR",
        description = "Where changes are saved that cannot reach the cluster (default: /var/tmp).")
    private Path rescueFolder;

    @Option(
        names = "--allow-other",
        description = "Admit other accounts, as a mount of root always does.")
    private boolean allowOther;

    @Override
    int work(MountPoint point, MountLosses losses) throws IOException, InterruptedException {
      point.prepare();
      losses.prune();
      String earlier = show(losses.list());
      Map<String, Object> keys = workstationKeys(point);
      if (detach && !MountProcess.isDetached()) {
        Path log = Files.createTempFile("troupe-mount-", ".log");
        List<String> arguments = spec.root().commandLine().getParseResult().originalArgs();
        long pid = MountProcess.detach(arguments, point, log, fs.limit());
        result.put("pid", pid).put("log", log.toString());
        say("mounted %s; process %s logs to %s".formatted(point.folder(), pid, log) + earlier);
      } else {
        result.put("pid", ProcessHandle.current().pid());
        MountProcess.serve(
            fs.connectionOfMount(keys, losses),
            point,
            new FuseMount.Options(readOnly, allowOther),
            losses,
            () -> say("mounted " + point.folder() + earlier));
      }
      return ExitCode.OK;
    }

    private Map<String, Object> workstationKeys(MountPoint point) throws IOException {
      Map<String, Object> keys = new HashMap<>();
      if (syncClose) {
        keys.put("sync-close", true);
      }
      if (rescueFolder != null) {
        keys.put("rescue-folder", point.prepareOutside(rescueFolder).toString());
      }
      return keys;
    }
  }

  @Command(
      name = "unmount",
      description = {
        "Writes all changes of a mount, and ends it.",
        "It refuses while a program uses the folder, and once after changes were lost."
      })
  static final class Unmount extends Base {
    @Override
    int work(MountPoint point, MountLosses losses) throws IOException {
      boolean written;
      try {
        written = point.unmount(fs.limit(), losses);
      } catch (IOException e) {
        if (!hasUntold(losses)) {
          throw e;
        }
        return tell(
            losses.list(),
            e.getCause() instanceof MountLosses.UntoldException
                ? point.folder() + " stays mounted until you repeat this command"
                : FileErrors.message(e));
      }
      String outcome =
          "unmounted "
              + point.folder()
              + (written ? "" : "; its process was dead, so its last changes may be lost");
      if (hasUntold(losses)) {
        return tell(losses.list(), outcome);
      }
      result.put("written", written);
      say(outcome + show(losses.list()));
      losses.prune();
      return ExitCode.OK;
    }

    private static boolean hasUntold(MountLosses losses) throws IOException {
      return losses.list().stream().anyMatch(it -> it.mark() != Mark.TOLD);
    }

    private int tell(List<MountLosses.Entry> entries, String outcome) throws IOException {
      String text = "changes were lost; " + outcome + show(entries);
      err().println("troupe: " + text);
      err().flush();
      if (fs.json) {
        result.put("written", false);
        say(text);
      }
      MountLosses.mark(entries, Mark.TOLD);
      return ExitCode.FAILED;
    }
  }

  @Command(
      name = "status",
      description = {
        "Shows a mount's state, the files whose changes it has lost, and their rescued copies.",
        "It exits with 0 if the mount answers and has no loss. Deleting a rescue folder ends its loss."
      })
  static final class Status extends Base {
    @Override
    int work(MountPoint point, MountLosses losses) throws IOException {
      int owner = point.owner().orElse(MountPoint.user());
      if (owner != MountPoint.user()) {
        throw new IOException(
            "only the account that has mounted %s knows its losses: run this as user %s"
                .formatted(point.folder(), Integer.toUnsignedString(owner)));
      }
      MountPoint.State state = point.state();
      String name = state.name().toLowerCase(Locale.ROOT);
      Optional<Long> process = point.process();
      List<MountLosses.Entry> entries = losses.list();
      result.put("state", name).put("pid", process.orElse(null));
      say(
          point.folder()
              + " is "
              + name
              + process.map(pid -> " (process " + pid + ")").orElse("")
              + show(entries));
      MountLosses.mark(entries, Mark.SHOWN);
      return state == MountPoint.State.MOUNTED && entries.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }
  }
}
