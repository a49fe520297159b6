package dev.troupe.mapreduce.leftover;

import dev.troupe.mapreduce.storage.JobFiles;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/** A client's hold on a folder: it writes a file there again and again, so the sweep passes by. */
public final class FolderLease implements AutoCloseable {

  /** Fixed, because a command does not know the registry's settings. */
  public static final Duration RENEWAL = Duration.ofSeconds(30);

  private static final Duration LAST_WRITE_LIMIT = Duration.ofSeconds(2);

  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread;

  private FolderLease(JobFiles files, String folder, Duration every) {
    thread = new Thread(() -> renew(files, folder + "/lease", every), "troupe-folder-lease");
    thread.setDaemon(true);
  }

  /** The first write comes after one period, so a quick command pays nothing. */
  public static FolderLease hold(JobFiles files, String folder, Duration every) {
    FolderLease lease = new FolderLease(files, folder, every);
    lease.thread.start();
    return lease;
  }

  private void renew(JobFiles files, String path, Duration every) {
    try {
      while (!closed.await(every.toMillis(), TimeUnit.MILLISECONDS)) {
        try {
          // Without bytes it needs no space on a full disk.
          files.write(path, new byte[0]).toCompletableFuture().get();
        } catch (ExecutionException | RuntimeException e) {
          LoggerFactory.getLogger(FolderLease.class)
              .warn("could not renew {}: {}", path, e.toString());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits for a write under way, which would bring a deleted folder back until it is swept. */
  @Override
  public void close() {
    closed.countDown();
    try {
      thread.join(LAST_WRITE_LIMIT.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
