package dev.troupe.app.frangipani.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.frangipani.FileErrors;
import dev.troupe.app.frangipani.MountProcess;
import dev.troupe.app.ops.Json;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.frangipani.mount.FuseMount;
import dev.troupe.frangipani.mount.MountPoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Commands that make Frangipani a local folder. */
final class FsMountCommands {
  private FsMountCommands() {}

  abstract static class Base implements Callable<Integer> {
    @Spec CommandSpec spec;
    @ParentCommand FsCommand fs;

    @Parameters(paramLabel = "FOLDER", description = "The local folder.")
    private Path folder;

    final ObjectNode result = Json.MAPPER.createObjectNode();

    abstract void work(MountPoint point) throws IOException, InterruptedException;

    @Override
    public final Integer call() throws InterruptedException {
      if (folder.toString().isEmpty()) {
        throw CommandFailure.usage("a path is empty");
      }
      try {
        MountPoint point = MountPoint.of(folder);
        result.put("folder", point.folder().toString());
        work(point);
        return ExitCode.OK;
      } catch (IOException e) {
        throw new CommandFailure(ExitCode.FAILED, FileErrors.message(e), e);
      } catch (FrangipaniException e) {
        throw new CommandFailure(ExitCode.FAILED, e.getMessage(), e);
      }
    }

    void say(String line) {
      spec.commandLine().getOut().println(fs.json ? result.toPrettyString() : line);
      spec.commandLine().getOut().flush();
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

    @Option(names = "--shared-mmap", hidden = true, description = "Has no effect.")
    @SuppressWarnings("unused") // scripts pass it
    private boolean sharedMmap;

    @Override
    void work(MountPoint point) throws IOException, InterruptedException {
      point.prepare();
      Map<String, Object> keys = workstationKeys(point);
      if (detach && !MountProcess.isDetached()) {
        Path log = Files.createTempFile("troupe-mount-", ".log");
        List<String> arguments = spec.root().commandLine().getParseResult().originalArgs();
        long pid = MountProcess.detach(arguments, point, log, fs.limit());
        result.put("pid", pid).put("log", log.toString());
        say("mounted %s; process %s logs to %s".formatted(point.folder(), pid, log));
      } else {
        result.put("pid", ProcessHandle.current().pid());
        MountProcess.serve(
            fs.connectionOfMount(keys),
            point,
            new FuseMount.Options(readOnly, allowOther),
            () -> say("mounted " + point.folder()));
      }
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
        "It refuses while a program uses the folder."
      })
  static final class Unmount extends Base {
    @Override
    void work(MountPoint point) throws IOException {
      boolean written = point.unmount(fs.limit());
      result.put("written", written);
      say(
          "unmounted "
              + point.folder()
              + (written ? "" : "; its process was dead, so its last changes may be lost"));
    }
  }
}
