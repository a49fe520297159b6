package dev.troupe.journal;

import dev.troupe.journal.wal.Frame;
import dev.troupe.journal.wal.SegmentHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The real disk, which fails when told to. */
public final class FaultyDisk implements Disk {
  private final Disk real = Disk.real();

  /** How many of the next syncs of a write-ahead file fail. */
  public final AtomicInteger failingSyncs = new AtomicInteger();

  /** How many of the next writes to a write-ahead file stop half way. */
  public final AtomicInteger failingWrites = new AtomicInteger();

  /** How many of the next reads fail. */
  public final AtomicInteger failingReads = new AtomicInteger();

  /** How many files can be deleted before the next one cannot; negative for all. */
  public final AtomicInteger deletesLeft = new AtomicInteger(-1);

  /** Whether files that are deleted are there all the same; folders are not synced then. */
  volatile boolean keeps;

  /** Whether files can be created. */
  volatile boolean full;

  /** What {@link #usableBytes} says; negative for the truth. */
  public volatile long usable = -1;

  /** Holds up each sync of a write-ahead file while set. */
  public volatile CountDownLatch holdSyncs;

  /** By how many bytes files may still grow; {@link #usableBytes} knows nothing of it. */
  final AtomicLong quota = new AtomicLong(Long.MAX_VALUE / 2);

  final AtomicLong syncs = new AtomicLong();

  @Override
  public DiskFile create(Path file) throws IOException {
    if (full) {
      throw new IOException(file + ": No space left on device");
    }
    return new Faulty(real.create(file));
  }

  @Override
  public DiskFile open(Path file) throws IOException {
    return new Faulty(real.open(file));
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    real.rename(from, to);
  }

  @Override
  public void delete(Path file) throws IOException {
    if (deletesLeft.getAndUpdate(left -> Math.max(-1, left - 1)) == 0) {
      throw new IOException("Input/output error");
    }
    if (!keeps) {
      quota.addAndGet(file.toFile().length());
      real.delete(file);
    }
  }

  @Override
  public void syncFolder(Path folder) throws IOException {
    if (!keeps) {
      real.syncFolder(folder);
    }
  }

  @Override
  public void createFolders(Path folder) throws IOException {
    real.createFolders(folder);
  }

  @Override
  public List<Path> list(Path folder) throws IOException {
    return real.list(folder);
  }

  @Override
  public long usableBytes(Path folder) throws IOException {
    return usable >= 0 ? usable : real.usableBytes(folder);
  }

  private static boolean take(AtomicInteger count) {
    return count.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
  }

  private final class Faulty implements DiskFile {
    private final DiskFile file;

    Faulty(DiskFile file) {
      this.file = file;
    }

    @Override
    public void write(ByteBuffer from, long offset) throws IOException {
      long growth = Math.max(0, offset + from.remaining() - file.size());
      if (growth > Math.max(0, quota.get())) {
        throw new IOException("Der zugewiesene Plattenplatz ist aufgebraucht");
      }
      quota.addAndGet(-growth);
      if (offset >= SegmentHeader.BYTES && take(failingWrites)) {
        int frame = Frame.HEADER_BYTES + from.getInt(from.position() + Integer.BYTES);
        from.limit(from.position() + frame / 2); // and not of the zeros behind it
        file.write(from, offset);
        throw new IOException("Input/output error");
      }
      file.write(from, offset);
    }

    @Override
    public int read(ByteBuffer into, long offset) throws IOException {
      if (take(failingReads)) {
        throw new IOException("Input/output error");
      }
      return file.read(into, offset);
    }

    @Override
    public void sync() throws IOException {
      CountDownLatch hold = holdSyncs;
      if (hold != null) {
        try {
          hold.await();
        } catch (InterruptedException e) {
          throw new IOException(e);
        }
      }
      if (take(failingSyncs)) {
        throw new IOException("Input/output error");
      }
      syncs.incrementAndGet();
      file.sync();
    }

    @Override
    public long size() throws IOException {
      return file.size();
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
