package dev.troupe.frangipani.cluster;

import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.nio.FrangipaniFileSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * A node's workstation. It mounts at its first use, so an idle node holds no lease that others
 * would wait for after its death.
 */
final class NodeWorkstation implements AutoCloseable {
  /** The other nodes may be stopping too, and then nobody answers. */
  private static final Duration UNMOUNT_LIMIT = Duration.ofSeconds(2);

  private final Supplier<FrangipaniClient> mount;
  private FrangipaniFileSystem files;
  private boolean closed;

  NodeWorkstation(Supplier<FrangipaniClient> mount) {
    this.mount = mount;
  }

  synchronized FrangipaniFileSystem files() {
    if (closed) {
      throw new IllegalStateException("the node is stopping");
    }
    if (files != null && !(files.isOpen() && files.client().isMounted())) {
      var unused = closeInBackground(files); // its lease is over, so nothing waits for it
      files = null;
    }
    if (files == null) {
      files = FrangipaniFileSystem.over(mount.get());
    }
    return files;
  }

  @Override
  public synchronized void close() {
    if (!closed && files != null) {
      try {
        closeInBackground(files).orTimeout(UNMOUNT_LIMIT.toMillis(), TimeUnit.MILLISECONDS).join();
      } catch (CompletionException e) {
        LoggerFactory.getLogger(NodeWorkstation.class)
            .warn(
                "the node's workstation has not unmounted, so its unsynced changes may be lost: {}",
                e.getCause().toString());
      }
    }
    closed = true;
  }

  /**
   * An unmount alone would leave the file system among the JVM's open ones, and with it each actor
   * system that the node has had. The thread ends with that system at the latest.
   */
  private static CompletableFuture<Void> closeInBackground(FrangipaniFileSystem files) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            files.close();
          } catch (IOException e) {
            throw new CompletionException(e);
          }
        },
        work -> new Thread(work, "troupe-unmount").start());
  }
}
