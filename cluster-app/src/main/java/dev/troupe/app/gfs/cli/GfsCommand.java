package dev.troupe.app.gfs.cli;

import dev.troupe.app.files.CopyCommands;
import dev.troupe.app.files.FileCommand;
import dev.troupe.app.files.NameCommands;
import dev.troupe.app.files.RemoteFiles;
import dev.troupe.app.gfs.GfsConnection;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The commands of GFS. */
@Command(
    name = "gfs",
    description = "Reads and writes files in GFS, the Google File System.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Paths in GFS begin with '/'. '-' is standard input or output.",
      "With a login, a path without the '/' begins at your home folder.",
      "Paths to read may have *, ?, [abc], {a,b} and **/ as in a shell; quote them.",
      "cat and get read the records of a file that append has written."
    })
public class GfsCommand extends FileCommand.Group {

  /** With all its commands. */
  @Command(
      name = "gfs",
      modelTransformer = OwnOptions.class,
      subcommands = {
        CopyCommands.Put.class,
        CopyCommands.Get.class,
        CopyCommands.Cat.class,
        GfsHeadCommand.class,
        GfsChunkCommands.Append.class,
        NameCommands.Ls.class,
        NameCommands.Mkdir.class,
        NameCommands.Rm.class,
        GfsDeletedCommands.Undelete.class,
        GfsDeletedCommands.Purge.class,
        NameCommands.Mv.class,
        NameCommands.Stat.class,
        GfsNameCommands.Du.class,
        GfsQuotaCommand.class,
        GfsNameCommands.SetReplication.class,
        GfsChunkCommands.Locations.class,
        GfsAdminCommands.Fsck.class,
        GfsAdminCommands.Df.class,
        GfsAdminCommands.Balance.class,
        GfsSnapshotCommand.class,
      })
  public static final class All extends GfsCommand {}

  private final Writing writing = new Writing();
  private final Deleting deleting = new Deleting();

  static final class Writing {
    @Option(
        names = "--replication",
        paramLabel = "N",
        description = "Replicas of each chunk (default: troupe.gfs.replication).")
    private int replication;

    @Option(
        names = "--chunk-size",
        paramLabel = "BYTES",
        description = "Size of each chunk (default: troupe.gfs.chunk-size).")
    private long chunkSize;
  }

  static final class Deleting {
    @Option(
        names = "--for-good",
        description = "Free the room soon; undelete cannot bring it back.")
    private boolean forGood;
  }

  public static final class OwnOptions implements IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec gfs) {
      addOptions(gfs, ((GfsCommand) gfs.userObject()).writing, "put");
      addOptions(gfs, ((GfsCommand) gfs.userObject()).deleting, "rm");
      return gfs;
    }
  }

  @Override
  public RemoteFiles connect() {
    return new GfsFiles(
        GfsConnection.throughNode(cluster.require()),
        writing.replication,
        writing.chunkSize,
        deleting.forGood);
  }
}
