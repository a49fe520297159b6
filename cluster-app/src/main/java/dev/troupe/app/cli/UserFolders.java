package dev.troupe.app.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.gfs.GfsService;
import dev.troupe.app.ops.KnownCluster;
import dev.troupe.gfs.GfsException;
import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.stream.javadsl.Sink;

/** The folders in GFS that a user is given to write. */
record UserFolders(KnownCluster cluster, Consumer<String> notes) {

  /**
   * S3 and {@code gfs ls} would refuse a folder that is not there yet. SFTP makes its own.
   *
   * @param tellsOf the folders whose contents the administrator may not expect
   */
  void make(User user, Predicate<String> tellsOf) {
    for (Right right : user.rights()) {
      if (right.write()
          && right.system().equals(GfsService.NAME)
          && !right.folder().equals(Right.ROOT)) {
        boolean made = false;
        try (GfsConnection files = GfsConnection.throughGateway(cluster)) {
          GfsConnection.await(files.gfs().mkdirs(right.folder()));
          made = true;
          if (tellsOf.test(right.folder())) {
            tellOfContents(files, user.name(), right.folder());
          }
        } catch (GfsException | CommandFailure e) {
          notes.accept(
              "the right holds, but %s was not %s: %s"
                  .formatted(
                      right.folder(), made ? "checked for old files" : "made", e.getMessage()));
        }
      }
    }
  }

  private void tellOfContents(GfsConnection files, String user, String folder) {
    long kept = GfsConnection.await(files.gfs().contentSummary(folder)).files();
    if (kept > 0) {
      notes.accept(
          "warning: %s can read what is in %s already (files: %s); if that is somebody else's, move it away with `troupe gfs mv` before you hand over the secret"
              .formatted(user, folder, kept));
    }
    if (GfsConnection.await(
            files.gfs().listDeleted(folder).runWith(Sink.headOption(), files.system()))
        .isPresent()) {
      notes.accept(
          "warning: %s can undelete what was deleted in %s; `troupe gfs purge %<s` ends that"
              .formatted(user, folder));
    }
  }
}
