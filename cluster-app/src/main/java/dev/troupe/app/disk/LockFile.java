package dev.troupe.app.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A file that one process at a time holds. POSIX drops a lock when its process closes any
 * descriptor of the file, so a file that this JVM holds is not opened a second time.
 */
public final class LockFile implements Closeable {
  private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

  private final Path path;
  private FileChannel channel;

  private LockFile(Path path) {
    this.path = path;
  }

  /** Makes the file if need be; empty if this or another process holds it. */
  public static Optional<LockFile> take(Path file) throws IOException {
    LockFile lock =
        new LockFile(file.toAbsolutePath().getParent().toRealPath().resolve(file.getFileName()));
    if (!HELD.add(lock.path)) {
      return Optional.empty();
    }
    boolean taken = false;
    try {
      lock.channel =
          FileChannel.open(lock.path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      taken = lock.channel.tryLock() != null;
      return taken ? Optional.of(lock) : Optional.empty();
    } catch (OverlappingFileLockException byOtherCode) {
      return Optional.empty();
    } finally {
      if (!taken) {
        lock.close();
      }
    }
  }

  @Override
  public void close() throws IOException {
    try {
      if (channel != null) {
        channel.close();
      }
    } finally {
      HELD.remove(path);
    }
  }
}
