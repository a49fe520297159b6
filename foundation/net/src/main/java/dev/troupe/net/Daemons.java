package dev.troupe.net;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.annotation.InternalApi;

/** Makes threads that do not keep the JVM alive. */
@InternalApi
public record Daemons(String name) implements ThreadFactory {

  /** Runs the work on a new thread, and returns that. */
  public static Thread start(String name, Runnable work) {
    Thread thread = new Daemons(name).newThread(work);
    thread.start();
    return thread;
  }

  /**
   * Makes a pool for calls that wait for the cluster. On Pekko's blocking dispatcher they could
   * take all threads from the work that they wait for. Idle threads end, so nobody has to close it.
   */
  public static Executor pool(String name, int threads) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            threads, threads, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new Daemons(name));
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  @Override
  public Thread newThread(Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    return thread;
  }
}
