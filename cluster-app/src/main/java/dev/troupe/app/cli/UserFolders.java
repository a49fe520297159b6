package dev.troupe.app.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.gfs.GfsGlob;
import dev.troupe.app.gfs.GfsService;
import dev.troupe.app.gfs.QuotaText;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Quota;
import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.stream.javadsl.Sink;

/** The folders in GFS that a user is given to write. */
record UserFolders(KnownCluster cluster, Consumer<String> notes) {

  /**
   * S3 and {@code gfs ls} would refuse a folder that is not there yet. SFTP makes its own.
   *
   * @param bytes a quota that the administrator has named for the new folders
   * @param tellsOf the folders whose contents the administrator may not expect
   */
  void make(User user, Optional<Long> bytes, Predicate<String> tellsOf) {
    for (Right right : user.rights()) {
      if (right.write()
          && right.system().equals(GfsService.NAME)
          && !right.folder().equals(Right.ROOT)) {
        String step = "made";
        try (GfsConnection files = GfsConnection.throughGateway(cluster)) {
          boolean wasMissing = new GfsGlob(files.gfs()).stat(right.folder()).isEmpty();
          GfsConnection.await(files.gfs().mkdirs(right.folder()));
          step = "checked for old files";
          if (tellsOf.test(right.folder())) {
            tellOfContents(files, user.name(), right.folder());
          }
          step = "given a quota";
          setQuota(files.gfs(), right.folder(), wasMissing, bytes);
        } catch (GfsException | CommandFailure e) {
          notes.accept(
              "the right holds, but %s was not %s: %s"
                  .formatted(right.folder(), step, e.getMessage()));
        }
      }
    }
  }

  /** A new folder gets a quota even if none is named, so that one login cannot fill GFS. */
  private void setQuota(Gfs gfs, String folder, boolean wasMissing, Optional<Long> bytes) {
    boolean isNew =
        wasMissing
            && GfsConnection.await(gfs.quotas(folder)).stream()
                .noneMatch(one -> one.path().equals(folder));
    if (bytes.equals(Optional.of(Quota.NONE))) {
      return;
    } else if (!isNew) {
      // Others may write there too, and one user's limit must not become theirs.
      if (bytes.isPresent()) {
        notes.accept(
            "warning: --quota does not apply to %s, which is not new; use `troupe gfs quota set`"
                .formatted(folder));
      }
      return;
    }
    Quota quota = GfsConnection.await(gfs.setQuota(folder, bytes.orElse(Quota.HALF), Quota.HALF));
    notes.accept(
        "%s has a quota (bytes with replicas: %s, files: %s); `troupe gfs quota set` changes it"
            .formatted(folder, QuotaText.bytes(quota.bytes()), QuotaText.files(quota.files())));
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
