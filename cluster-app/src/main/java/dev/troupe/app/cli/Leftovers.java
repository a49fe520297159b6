package dev.troupe.app.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.frangipani.FsConnection;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.gfs.GfsGlob;
import dev.troupe.app.gfs.GfsService;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.rights.UserRights;
import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.stream.javadsl.Sink;

/** Keeps a new user of a name from getting what a former one has left in her folders. */
record Leftovers(KnownCluster cluster) {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /**
   * Nobody has kept the former user's rights. So a folder counts as hers if it has her name, or if
   * it is given for writing and no present user has it.
   *
   * @param given the rights that the user is about to get
   */
  void refuse(String name, List<Right> given, List<User> present) {
    for (Right right : given) {
      boolean isShared =
          present.stream()
              .flatMap(user -> user.rights().stream())
              .anyMatch(other -> other.scope().equals(right.scope()));
      if (!right.folder().equals(Right.ROOT)
          && ((right.folder() + "/").contains("/" + name + "/") || (right.write() && !isShared))) {
        Optional<String> found = find(right);
        if (found.isPresent()) {
          throw CommandFailure.failed(
              "there was another user %s before, and %s %s; give another folder, or hand this one over with --with-files"
                  .formatted(name, right.scope(), found.get()));
        }
      }
    }
  }

  private Optional<String> find(Right right) {
    try {
      return right.system().equals(GfsService.NAME)
          ? inGfs(right.folder())
          : inFrangipani(right.folder());
    } catch (GfsException | CommandFailure | IOException e) {
      return Optional.of("cannot be checked for her files (" + e.getMessage() + ")");
    }
  }

  private Optional<String> inGfs(String folder) {
    try (GfsConnection files = GfsConnection.throughGateway(cluster)) {
      for (String kept : List.of(folder, UserRights.SNAPSHOTS_FOLDER + folder)) {
        if (isFilled(files.gfs(), kept)) {
          return Optional.of("has files, which `troupe gfs mv " + kept + " TO` moves away");
        }
      }
      // She could also undelete her part of a folder above.
      return GfsConnection.await(
              files
                  .gfs()
                  .listDeleted("/")
                  .map(deleted -> deleted.file().path())
                  .filter(it -> (it + "/").startsWith(folder + "/") || folder.startsWith(it + "/"))
                  .runWith(Sink.headOption(), files.system()))
          .map(
              it ->
                  "has deleted files, which `troupe gfs purge %s` frees"
                      .formatted(folder.startsWith(it) ? it : folder));
    }
  }

  private static boolean isFilled(Gfs gfs, String folder) {
    Optional<FileStatus> there = new GfsGlob(gfs).stat(folder);
    return there.isPresent()
        && (there.get().attributes().permission() >= 0
            || !GfsConnection.await(gfs.list(folder, "", 1)).isEmpty());
  }

  private Optional<String> inFrangipani(String folder) throws IOException {
    try (FsConnection disk = new FsConnection(cluster, Optional.empty(), LIMIT)) {
      disk.client().ignorePermissions();
      Path path = disk.path(folder);
      if (Files.notExists(path)) {
        return Optional.empty();
      }
      try (Stream<Path> entries = Files.list(path)) {
        return entries.findAny().map(any -> "has files, which `troupe fs mv` moves away");
      }
    }
  }
}
