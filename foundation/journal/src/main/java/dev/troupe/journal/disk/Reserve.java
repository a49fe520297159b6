package dev.troupe.journal.disk;

import dev.troupe.journal.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A file that only occupies space. When the disk is so full that even the tables cannot be opened
 * or compacted, it is given up; then deletes work, which make room for all the rest. It is put back
 * when there is plenty of room; until then nothing is written that would use up what it was for.
 */
public final class Reserve {
  public static final String NAME = "reserve";
  private static final int CHUNK = 1 << 16;

  /** After an attempt that failed, which has filled the disk for a moment. */
  private static final long PAUSE_NANOS = 1_000_000_000;

  private final Disk disk;
  private final Path folder;
  private final long bytes;
  private boolean held;
  private long nextTryNanos = System.nanoTime();

  /** The reserve of a data folder; whether it is there is seen at once. */
  public Reserve(Disk disk, Path folder, long bytes) throws IOException {
    this.disk = disk;
    this.folder = folder;
    this.bytes = bytes;
    this.held = sizeOnDisk() == bytes;
  }

  private long sizeOnDisk() throws IOException {
    List<Path> files = disk.list(folder);
    if (!files.contains(folder.resolve(NAME))) {
      return 0;
    }
    try (Disk.DiskFile file = disk.open(folder.resolve(NAME))) {
      return file.size();
    }
  }

  /** Bytes that are to be held and are not. */
  public synchronized long missing() {
    return held ? 0 : bytes;
  }

  /** Gives the space up; false if there was no file, not even a part of one. */
  public synchronized boolean release() throws IOException {
    if (sizeOnDisk() == 0) {
      return false;
    }
    disk.delete(folder.resolve(NAME));
    held = false;
    return true;
  }

  /** Takes the space if it is not held and the disk has room for it and {@code beside} more. */
  public synchronized void restoreIfRoom(long beside) throws IOException {
    if (bytes == 0
        || System.nanoTime() - nextTryNanos < 0
        || (held && !isZeros())
        || disk.usableBytes(folder) - bytes < beside) {
      return;
    }
    Path file = folder.resolve(NAME);
    held = false;
    try (Disk.DiskFile out = disk.create(file)) {
      occupy(out, bytes);
      held = true;
    } catch (IOException e) {
      nextTryNanos = System.nanoTime() + PAUSE_NANOS;
      disk.delete(file);
      throw e;
    }
  }

  /** A reserve that notes nothing is all zeros. */
  private boolean isZeros() throws IOException {
    try (Disk.DiskFile file = disk.open(folder.resolve(NAME))) {
      ByteBuffer first = ByteBuffer.allocate(Long.BYTES);
      file.read(first, 0);
      return first.getLong(0) == 0;
    }
  }

  /** Writes random bytes, which take their room also where a file system compresses. */
  static void occupy(Disk.DiskFile file, long bytes) throws IOException {
    SplittableRandom random = new SplittableRandom();
    long[] numbers = new long[CHUNK / Long.BYTES];
    ByteBuffer chunk = ByteBuffer.allocateDirect(CHUNK);
    for (long at = 0; at < bytes; at += CHUNK) {
      for (int i = 0; i < numbers.length; i++) {
        numbers[i] = random.nextLong();
      }
      chunk.clear().asLongBuffer().put(numbers);
      file.write(chunk.limit((int) Math.min(CHUNK, bytes - at)), at);
    }
    file.sync();
  }
}
