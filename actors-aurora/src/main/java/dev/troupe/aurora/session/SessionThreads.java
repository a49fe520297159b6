package dev.troupe.aurora.session;

import com.typesafe.config.Config;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;

/**
 * The threads of the sessions: one for each engine, and one that no statement can occupy. On the
 * JVM's usual stack, an expression of 400 levels would fail or not by what the JIT has compiled.
 */
public final class SessionThreads extends ExecutorServiceConfigurator {
  private static final long STACK_BYTES = 16 << 20;

  private final int count;

  /** Pekko calls this. */
  public SessionThreads(Config config, DispatcherPrerequisites prerequisites) {
    super(config, prerequisites);
    count = SqlSettings.of(prerequisites.settings().config()).readEngines() + 2;
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory usual) {
    AtomicInteger numbers = new AtomicInteger();
    ThreadFactory deep =
        task -> {
          Thread thread = new Thread(null, task, id + "-" + numbers.incrementAndGet(), STACK_BYTES);
          thread.setDaemon(true);
          return thread;
        };
    return () ->
        new ThreadPoolExecutor(
            count, count, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), deep);
  }
}
