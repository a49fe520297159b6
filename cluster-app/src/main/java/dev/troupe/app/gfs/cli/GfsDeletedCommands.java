package dev.troupe.app.gfs.cli;

import static dev.troupe.app.gfs.GfsConnection.await;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.files.FileCommand;
import dev.troupe.app.files.NameCommands;
import dev.troupe.app.files.RemoteFiles;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.gfs.DeletedFile;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.apache.pekko.stream.javadsl.Sink;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands about what {@code gfs rm} has deleted, which the master keeps for a while. */
final class GfsDeletedCommands {
  private GfsDeletedCommands() {}

  @Command(name = "undelete", description = "Brings back deleted files and folders, or lists them.")
  static final class Undelete extends FileCommand {
    @Parameters(
        paramLabel = "PATH",
        arity = "0..*",
        description = "The paths that they had, without patterns; also within a deleted folder.")
    private List<String> paths = List.of();

    @Option(
        names = {"-l", "--list"},
        description = "Only list what was deleted at the paths or below (default: /).")
    private boolean list;

    @Option(
        names = "--to",
        paramLabel = "PATH",
        description = "A new path, if the old one is taken.")
    private String to;

    @Option(
        names = "--id",
        paramLabel = "ID",
        description = "Which deletion of the path, as --list shows it (default: the last).")
    private Long id;

    @Override
    public void work(RemoteFiles files) {
      GfsConnection connection = ((GfsFiles) files).connection();
      if ((to != null || id != null) && (list || paths.size() != 1)) {
        throw CommandFailure.usage("--to and --id need one path, and no --list");
      } else if (list) {
        ArrayNode rows = result.putArray("deleted");
        say(
            "%-19s %-7s %15s  %-16s  %-16s  %s",
            "ID", "KIND", "BYTES", "DELETED", "KEPT UNTIL", "PATH");
        for (String path : paths.isEmpty() ? List.of("/") : paths) {
          await(
              connection
                  .gfs()
                  .listDeleted(path)
                  .runForeach(one -> show(one, rows), connection.system()));
        }
      } else if (paths.isEmpty()) {
        throw CommandFailure.usage("name a path; --list shows what can be undeleted");
      } else {
        paths.forEach(path -> undelete(connection, path, to == null ? path : to));
      }
    }

    private void undelete(GfsConnection connection, String path, String target) {
      await(
          id == null
              ? connection.gfs().undelete(path, target)
              : connection.gfs().undelete(chosen(connection, path), target));
      result.withObject("/undeleted").put(path, target);
    }

    private DeletedFile chosen(GfsConnection connection, String path) {
      String bare = path.replaceAll("/+$", "");
      return await(
              connection
                  .gfs()
                  .listDeleted(path)
                  .filter(one -> one.id() == id && one.file().path().equals(bare))
                  .runWith(Sink.headOption(), connection.system()))
          .orElseThrow(
              () ->
                  CommandFailure.usage(
                      path
                          + ": no deletion "
                          + id
                          + " of it is kept; `troupe gfs undelete --list` shows the ids"));
    }

    private void show(DeletedFile one, ArrayNode rows) {
      String kind = one.file().kind().name().toLowerCase(Locale.ROOT);
      Instant deleted = Instant.ofEpochMilli(one.deletedMillis());
      Instant until = Instant.ofEpochMilli(one.untilMillis());
      if (json()) {
        rows.addObject()
            .put("id", Long.toString(one.id())) // too large for JavaScript's numbers
            .put("path", one.file().path())
            .put("kind", kind)
            .put("length", one.content().length())
            .put("files", one.content().files())
            .put("deleted", deleted.toString())
            .put("until", until.toString());
      }
      String deletedAt = NameCommands.MINUTE.format(deleted);
      String keptUntil = NameCommands.MINUTE.format(until);
      say(
          "%-19d %-7s %,15d  %s  %s  %s",
          one.id(), kind, one.content().length(), deletedAt, keptUntil, one.file().path());
    }
  }

  @Command(
      name = "purge",
      description = "Frees the room of deleted files at once. They cannot be undeleted then.")
  static final class Purge extends FileCommand {
    @Parameters(
        paramLabel = "PATH",
        arity = "1..*",
        description = "All that was deleted at these paths or below; / for all.")
    private List<String> paths;

    @Override
    public void work(RemoteFiles files) {
      long purged = 0;
      for (String path : paths) {
        purged += await(((GfsFiles) files).connection().gfs().purge(path));
      }
      result.put("purged", purged);
      say("purged %,d %s", purged, purged == 1 ? "deletion" : "deletions");
    }
  }
}
