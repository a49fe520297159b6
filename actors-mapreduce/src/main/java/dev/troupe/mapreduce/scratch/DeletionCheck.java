package dev.troupe.mapreduce.scratch;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Fails the writer of a job's file soon after that is deleted. A thread cannot be killed, and would
 * otherwise go on filling the disk with a file that nobody sees.
 */
public final class DeletionCheck {
  private static final int EVERY = 4 << 20;

  private final Path path;
  private long unchecked;

  public DeletionCheck(Path path) {
    this.path = path;
  }

  /** Makes a file, or empties it, and checks while it is written. */
  public static OutputStream newOutputStream(Path path) throws IOException {
    DeletionCheck check = new DeletionCheck(path);
    return new FilterOutputStream(Files.newOutputStream(path)) {
      @Override
      public void write(byte[] bytes, int from, int length) throws IOException {
        check.before(length);
        out.write(bytes, from, length);
      }
    };
  }

  /** Before so many more bytes are written. */
  public void before(int bytes) throws IOException {
    unchecked += bytes;
    if (unchecked >= EVERY) {
      if (Files.notExists(path)) {
        throw new NoSuchFileException(path.toString(), null, "deleted while it was written");
      }
      unchecked = 0;
    }
  }
}
