package dev.troupe.app.frangipani.cli;

import dev.troupe.app.audit.AuditClient;
import dev.troupe.app.files.CopyCommands;
import dev.troupe.app.files.FileCommand;
import dev.troupe.app.files.NameCommands;
import dev.troupe.app.files.RemoteFiles;
import dev.troupe.app.frangipani.FsConnection;
import dev.troupe.app.frangipani.MountLosses;
import dev.troupe.app.frangipani.SocketWorkstation;
import dev.troupe.app.options.TimeLimit;
import dev.troupe.net.audit.Action;
import dev.troupe.net.audit.AuditEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The commands of Frangipani. */
@Command(
    name = "fs",
    description = {
      "Reads and writes files in Frangipani, the shared file system.",
      "A command's changes are durable when it exits with 0."
    },
    modelTransformer = FsCommand.OwnOptions.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Paths in Frangipani begin with '/'. '-' is standard input or output.",
      "Paths to read may have *, ? and [abc] as in a shell; quote them.",
      "In ls and stat, a folder's length is the number of its entries."
    },
    subcommands = {
      CopyCommands.Put.class,
      CopyCommands.Get.class,
      CopyCommands.Cat.class,
      NameCommands.Ls.class,
      NameCommands.Mkdir.class,
      NameCommands.Rm.class,
      NameCommands.Mv.class,
      NameCommands.Stat.class,
      FsMountCommands.Mount.class,
      FsMountCommands.Unmount.class,
      FsMountCommands.Status.class,
      FsDiskCommands.Df.class,
      FsSnapshotCommand.class,
      FsDiskCommands.Check.class,
    })
final class FsCommand extends FileCommand.Group {
  private final Reading reading = new Reading();
  private final Holes holes = new Holes();

  @Option(
      names = "--timeout",
      scope = ScopeType.INHERIT,
      paramLabel = "SECONDS",
      defaultValue = "60",
      description = "How long each step may wait, 1 to 3600 (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds;

  static final class Reading {
    @Option(
        names = "--snapshot",
        paramLabel = "NAME",
        description = "Read this snapshot, not the live files.")
    private String snapshot;
  }

  static final class Holes {
    @Option(names = "--sparse", description = "Turn each MiB of zeros into a hole.")
    private boolean sparse;
  }

  static final class OwnOptions implements IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec fs) {
      addOptions(fs, ((FsCommand) fs.userObject()).reading, "ls", "stat", "cat", "get", "mount");
      addOptions(fs, ((FsCommand) fs.userObject()).holes, "put", "get");
      return fs;
    }
  }

  @Override
  public RemoteFiles connect() {
    AuditClient audit = new AuditClient(cluster::require);
    return new FrangipaniFiles(Optional.empty(), this::connection, holes.sparse)
        .tellingOfDeletedFolders(
            path ->
                audit.report(
                    Action.FOLDER_DELETE,
                    Map.of(
                        "system", "frangipani", "path", path, AuditEvent.OUTCOME, AuditEvent.BEGUN),
                    err()));
  }

  @Override
  public RemoteFiles connectToRead() {
    Duration limit = limit();
    return reading.snapshot != null
        ? connect()
        : new FrangipaniFiles(
            SocketWorkstation.of(cluster.require(), limit), this::connection, holes.sparse);
  }

  FsConnection connection() {
    Duration limit = limit();
    return new FsConnection(cluster.require(), Optional.ofNullable(reading.snapshot), limit);
  }

  FsConnection connectionOfMount(Map<String, Object> keys, MountLosses losses) throws IOException {
    Duration limit = limit();
    return FsConnection.ofMount(
        cluster.require(), Optional.ofNullable(reading.snapshot), limit, keys, losses);
  }

  Duration limit() {
    return TimeLimit.of(timeoutSeconds, 1);
  }
}
