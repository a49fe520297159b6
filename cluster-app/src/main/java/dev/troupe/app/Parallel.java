package dev.troupe.app;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/** Works on several files at once. Both the threads and the bytes under way are bounded. */
public record Parallel(int threads) {
  /** A large file has about so many MiB under way, which is the window of a writer of GFS. */
  private static final int WINDOW = 12;

  /** Two windows keep the disks busy. Sixteen are more than a chunkserver has memory for. */
  private static final int BUDGET = 2 * WINDOW;

  /** The work on one file. */
  public interface Task<T, R> {
    R run(T item) throws IOException;
  }

  /**
   * Returns the results in the order of the items. After a failure no further task begins, and the
   * running ones end before it is thrown, so the caller can clean up.
   */
  public <T, R> List<R> map(List<T> items, Task<T, Long> bytes, Task<T, R> task)
      throws IOException {
    AtomicBoolean failed = new AtomicBoolean();
    Semaphore budget = new Semaphore(BUDGET, /* fair= */ true);
    List<Callable<R>> calls = new ArrayList<>();
    for (T item : items) {
      int share = (int) Math.min(WINDOW, (bytes.run(item) >> 20) + 1);
      calls.add(
          () -> {
            budget.acquire(share);
            try {
              return failed.get() ? null : task.run(item);
            } catch (Throwable e) {
              failed.set(true);
              throw e;
            } finally {
              budget.release(share);
            }
          });
    }
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      List<R> results = new ArrayList<>();
      for (Future<R> result : pool.invokeAll(calls)) {
        results.add(result.get());
      }
      return results;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException io) {
        throw io;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } finally {
      pool.shutdown();
    }
  }
}
