package dev.troupe.vmft.storage;

import dev.troupe.journal.budget.DiskAccount;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * A file as large as the running copies. A stop's checkpoints take their space from it, so they fit
 * whoever has filled the disk. Calls that change it block.
 */
public final class ReservedSpace {
  static final String FILE = "stop-room";

  private static final int PIECE_BYTES = 1 << 20;

  private final Path file;
  private final DiskAccount account;
  private volatile boolean isStopping;
  private volatile Optional<String> problem = Optional.empty();

  public ReservedSpace(Path folder, DiskAccount account) {
    this.file = folder.resolve(FILE);
    this.account = account;
  }

  /** Why it is smaller than the copies. */
  public Optional<String> problem() {
    return problem;
  }

  public void resize(long bytes) {
    try {
      boolean isDone = false;
      while (!isDone && !isStopping) {
        isDone = stepTowards(bytes);
      }
      problem = Optional.empty();
    } catch (IOException e) {
      problem = Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private synchronized boolean stepTowards(long bytes) throws IOException {
    long held = held();
    if (held >= bytes) {
      shrinkTo(held - bytes > PIECE_BYTES ? bytes : held);
      return true;
    }
    account.requireForSaving(PIECE_BYTES);
    if (account.belowCap() < PIECE_BYTES) {
      throw new IOException(account.limit());
    }
    byte[] piece = new byte[PIECE_BYTES];
    new SplittableRandom().nextBytes(piece); // a file system may compress
    try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
      out.seek(held);
      out.write(piece);
    }
    return false;
  }

  /** The node ends, so its checkpoints may also take what the disk budget keeps free. */
  public void beginStop() {
    isStopping = true;
  }

  /** Frees space for so many bytes of a stop's checkpoint, or fails if they must not be written. */
  synchronized void spend(int bytes) throws IOException {
    long held = held();
    if (held < bytes && !isStopping) {
      account.requireForSaving(bytes);
    }
    shrinkTo(held - bytes - bytes / 16);
  }

  private long held() throws IOException {
    return Files.exists(file) ? Files.size(file) : 0;
  }

  private void shrinkTo(long bytes) throws IOException {
    if (bytes <= 0) {
      Files.deleteIfExists(file);
    } else if (bytes < held()) {
      try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
        out.setLength(bytes);
      }
    }
  }
}
