package dev.troupe.bench.gfs;

import dev.troupe.net.Daemons;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/** Does several things that block at the same time. */
public final class Threads {

  /** Kept between works, as libraries keep buffers for each thread. */
  private static final ExecutorService POOL =
      Executors.newCachedThreadPool(new Daemons("bench-client"));

  /** One of them. */
  public interface Task {
    void run(int number) throws IOException, InterruptedException;
  }

  private Threads() {}

  /** Runs the task with each number below the count, and returns when all have ended. */
  public static void run(int count, Task task) throws IOException, InterruptedException {
    for (Future<?> ended :
        POOL.invokeAll(IntStream.range(0, count).mapToObj(i -> call(task, i)).toList())) {
      try {
        ended.get();
      } catch (ExecutionException failed) {
        if (failed.getCause() instanceof RuntimeException wrong) {
          throw wrong;
        }
        throw new IOException("a request has failed: " + failed.getCause(), failed);
      }
    }
  }

  /** Lets so many threads share the requests with each number below the count, and times each. */
  public static void share(int threads, int count, Histogram latencies, Task request)
      throws IOException, InterruptedException {
    AtomicInteger next = new AtomicInteger();
    run(
        threads,
        thread -> {
          for (int i = next.getAndIncrement(); i < count; i = next.getAndIncrement()) {
            long begin = System.nanoTime();
            request.run(i);
            latencies.recordValue(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - begin));
          }
        });
  }

  private static Callable<Void> call(Task task, int number) {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    return () -> {
      Thread.currentThread().setContextClassLoader(loader); // Hadoop finds its classes by it.
      task.run(number);
      return null;
    };
  }
}
