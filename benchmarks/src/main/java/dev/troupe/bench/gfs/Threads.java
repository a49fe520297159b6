package dev.troupe.bench.gfs;

import dev.troupe.net.Daemons;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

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

  private static Callable<Void> call(Task task, int number) {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    return () -> {
      Thread.currentThread().setContextClassLoader(loader); // Hadoop finds its classes by it.
      task.run(number);
      return null;
    };
  }
}
