package dev.troupe.app.backup;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.Screen;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.local.VoterFolder;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.zk.Draft;
import dev.troupe.raft.kv.BackupFile;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;

/**
 * A backup in one file that a new one is about to replace. It names no cluster, but it cannot be of
 * one that is younger than itself.
 *
 * @param count of its keys or znodes; 0 if the file is missing or no sound backup
 */
public record FormerFile(Path file, long count, String things) {

  public static FormerFile ofStore(Path file) {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      return new FormerFile(file, BackupFile.readParts(in, part -> {}).keys(), "keys");
    } catch (IOException noBackup) {
      return new FormerFile(file, 0, "keys");
    }
  }

  public static FormerFile ofTree(Path file) {
    try {
      return new FormerFile(file, Draft.check(file, file.toString()), "znodes");
    } catch (IOException | CommandFailure noBackup) {
      return new FormerFile(file, 0, "znodes");
    }
  }

  /**
   * Refuses an empty backup in its place. Keeps a copy of it if the new one may be another
   * cluster's: that may well be one into which it was restored, whose backups must go on.
   *
   * @param cluster empty if only its address is known
   */
  public void protect(long newCount, Optional<KnownCluster> cluster, Screen screen)
      throws IOException {
    if (count == 0) {
      return;
    } else if (newCount == 0) {
      throw CommandFailure.failed(
          "%s has %s %s, and the cluster has none; nothing was written. Restore it, name another file, or add --force"
              .formatted(file, count, things));
    }
    Instant written = Files.getLastModifiedTime(file).toInstant();
    if (cluster
        .map(it -> beganAfter(it, written))
        .orElse(RetentionRules.hasShrunk(count, newCount))) {
      Path copy =
          Path.of(file + "." + written.truncatedTo(ChronoUnit.MILLIS).toString().replace(":", ""));
      Disk.sync(
          Files.copy(
              file, copy, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING));
      Disk.sync(copy.getParent());
      screen.line(
          "the former backup, with %s %s, may be of another cluster, and stays as %s"
              .formatted(count, things, copy));
    }
  }

  private static boolean beganAfter(KnownCluster cluster, Instant time) {
    return cluster.places().stream()
        .flatMap(place -> VoterFolder.read(place.data()).stream())
        .map(VoterFolder::made)
        .min(Comparator.naturalOrder())
        .filter(time::isBefore)
        .isPresent();
  }
}
