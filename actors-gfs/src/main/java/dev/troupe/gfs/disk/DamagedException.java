package dev.troupe.gfs.disk;

import java.io.IOException;
import java.nio.file.FileSystemException;
import org.apache.pekko.annotation.InternalApi;

/** Bytes on the disk are not those that were written, are gone, or cannot be read (§5.2). */
@InternalApi
public final class DamagedException extends IOException {
  private static final long serialVersionUID = 1;

  DamagedException(String message) {
    super(message);
  }

  private DamagedException(String message, IOException cause) {
    super(message, cause);
  }

  static DamagedException unreadable(String file, IOException error) {
    // Some of these say what is wrong by their class alone.
    String why = error instanceof FileSystemException ? error.toString() : error.getMessage();
    return new DamagedException(file + " cannot be read: " + why, error);
  }

  static DamagedException notReplayed(IOException error) {
    return new DamagedException("the journal cannot be replayed: " + error.getMessage(), error);
  }

  /** Whether the disk gave an error in the place of bytes, which may yet be the right ones. */
  boolean isUnreadable() {
    return getCause() != null;
  }
}
