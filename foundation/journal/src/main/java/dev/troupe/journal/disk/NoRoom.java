package dev.troupe.journal.disk;

import dev.troupe.journal.Disk;
import dev.troupe.journal.JournalFullException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Tells a full disk from other failures. The JDK gives no error code, only the operating system's
 * text in the machine's language, and a quota does not show in the usable bytes. So this asks the
 * disk for room.
 */
public final class NoRoom {
  private static final String PROBE = "room.tmp";

  private NoRoom() {}

  /** Whether lack of room explains the failure of something that needed up to so many bytes. */
  public static boolean explains(Throwable failure, Disk disk, Path folder, long bytes) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof JournalFullException || saysSo(cause)) {
        return true;
      }
    }
    try {
      return disk.usableBytes(folder) < bytes || refusesToGrow(disk, folder.resolve(PROBE), bytes);
    } catch (IOException failsOtherwise) {
      return false;
    }
  }

  /** Spares the probe, and is right also where the room has come back meanwhile. */
  private static boolean saysSo(Throwable failure) {
    String message = String.valueOf(failure.getMessage());
    return message.contains("No space left")
        || message.contains("Disk quota exceeded")
        || message.contains("not enough space");
  }

  /** A folder that may be written to, on a disk that syncs, takes no bytes. One probe at a time. */
  private static synchronized boolean refusesToGrow(Disk disk, Path probe, long bytes)
      throws IOException {
    Disk.DiskFile file;
    try {
      file = disk.create(probe);
    } catch (IOException refused) { // a quota may refuse even an empty file
      disk.syncFolder(probe.getParent());
      return Files.isWritable(probe.getParent());
    }
    try (file) {
      file.sync();
      return !takes(file, bytes);
    } finally {
      disk.delete(probe);
    }
  }

  private static boolean takes(Disk.DiskFile file, long bytes) {
    try {
      Reserve.occupy(file, bytes);
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  /** Deletes what a crash has left of a probe. */
  public static void tidy(Disk disk, Path folder) throws IOException {
    if (disk.list(folder).contains(folder.resolve(PROBE))) {
      disk.delete(folder.resolve(PROBE));
    }
  }
}
