package dev.troupe.app.gfs.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.files.FileCommand;
import dev.troupe.app.files.RemoteFiles;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.gfs.QuotaText;
import dev.troupe.app.json.Json;
import dev.troupe.gfs.Quota;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.stream.javadsl.Sink;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gfs quota}, with its commands. */
@Command(
    name = "quota",
    description = {
      "Shows the quotas above, at and below a path, with their use.",
      "Bytes count once for each replica, and folders count as files."
    },
    subcommands = {GfsQuotaCommand.Set.class, GfsQuotaCommand.Clear.class})
final class GfsQuotaCommand extends FileCommand {
  @Parameters(
      paramLabel = "PATH",
      arity = "0..1",
      description = "A folder (default: all that you may see).")
  private String given;

  @Override
  public void work(RemoteFiles files) {
    String path = given == null ? "/" : given;
    GfsConnection connection = ((GfsFiles) files).connection();
    List<Quota> all = new ArrayList<>(GfsConnection.await(connection.gfs().quotas(path)));
    all.addAll(
        GfsConnection.await(
            connection.gfs().quotasBelow(path).runWith(Sink.seq(), connection.system())));
    if (all.isEmpty()) {
      GfsConnection.await(connection.gfs().stat(path)); // A misspelt path is an error.
      say("there is no quota above, at or below %s", path);
    }
    show(this, all);
  }

  private static void show(FileCommand command, List<Quota> quotas) {
    String format = "%11s %11s %11s %11s %11s  %s";
    if (!quotas.isEmpty()) {
      command.say(format, "bytes", "limit", "files", "limit", "deleted", "folder");
    }
    for (Quota quota : quotas) {
      command.say(
          format,
          QuotaText.bytes(quota.usedBytes()),
          QuotaText.bytes(quota.bytes()),
          QuotaText.files(quota.usedFiles()),
          QuotaText.files(quota.files()),
          QuotaText.bytes(quota.deletedBytes()),
          quota.path());
    }
    command.result.set("quotas", Json.MAPPER.valueToTree(quotas));
  }

  private static Quota set(RemoteFiles files, String path, long bytes, long maxFiles) {
    return GfsConnection.await(
        ((GfsFiles) files).connection().gfs().setQuota(path, bytes, maxFiles));
  }

  @Command(
      name = "set",
      description = {
        "Limits a folder, with all below it. Needs an administrator.",
        "The quota stays with the path, even if the folder is deleted or renamed."
      })
  static final class Set extends FileCommand {
    @Parameters(paramLabel = "PATH", description = "The folder.")
    private String path;

    @Option(
        names = "--bytes",
        paramLabel = "SIZE",
        converter = QuotaText.Bytes.class,
        description = "With all replicas, such as 300GiB, or none (default: as it is).")
    private long bytes = Quota.UNCHANGED;

    @Option(
        names = "--files",
        paramLabel = "N",
        converter = QuotaText.Files.class,
        description = "Files and folders, or none (default: as it is).")
    private long maxFiles = Quota.UNCHANGED;

    @Override
    public void work(RemoteFiles files) {
      if (bytes == Quota.UNCHANGED && maxFiles == Quota.UNCHANGED) {
        throw CommandFailure.usage("give --bytes, --files or both");
      }
      Quota now = set(files, path, bytes, maxFiles);
      show(this, List.of(now));
      if ((now.bytes() != Quota.NONE && now.usedBytes() > now.bytes())
          || (now.files() != Quota.NONE && now.usedFiles() > now.files())) {
        err().println(now.path() + " is above its quota; its files can be read, moved and deleted");
      }
    }
  }

  @Command(name = "clear", description = "Removes a folder's quota. Needs an administrator.")
  static final class Clear extends FileCommand {
    @Parameters(paramLabel = "PATH", description = "The folder.")
    private String path;

    @Override
    public void work(RemoteFiles files) {
      show(this, List.of(set(files, path, Quota.NONE, Quota.NONE)));
    }
  }
}
