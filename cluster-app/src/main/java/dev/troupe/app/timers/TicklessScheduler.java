package dev.troupe.app.timers;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.io.Closeable;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.AbstractScheduler;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.event.LoggingAdapter;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * A scheduler for Pekko that sleeps until a timer is due, and lets repeating timers ring together.
 * Pekko's own wakes a hundred times a second, and its timers drift apart, so that each wakes
 * further threads.
 *
 * <p>Unlike with Pekko's, a fixed delay may end up to a fifth early. Safety must therefore rest on
 * a clock or a single timer, never on a count of rings.
 */
@InternalApi
public final class TicklessScheduler extends AbstractScheduler implements Closeable {

  private static final String TICK = "pekko.scheduler.tick-duration";

  private final LoggingAdapter log;
  private final TimerRules rules;
  private final TimerQueue queue;

  /** Called by Pekko. */
  public TicklessScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {
    if (config.getDuration(TICK).toMillis() < 1) {
      throw new ConfigException.BadValue(TICK, "must be at least 1 ms");
    }
    this.log = log;
    this.rules = new TimerRules(config.getDuration(TICK).toNanos());
    this.queue = new TimerQueue(threads);
  }

  @Override
  public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext executor) {
    return queue.add(dueAfter(delay), task, executor);
  }

  @Override
  public Cancellable scheduleWithFixedDelay(
      FiniteDuration first, FiniteDuration delay, Runnable task, ExecutionContext executor) {
    long period = period(delay);
    return new RepeatingTimer(queue, task, executor, () -> rules.again(queue.now(), period))
        .runAt(dueAfter(first));
  }

  @Override
  @SuppressWarnings("deprecation") // Pekko's fixed-rate timers come in here
  public Cancellable schedule(
      FiniteDuration first, FiniteDuration interval, Runnable task, ExecutionContext executor) {
    long period = period(interval);
    AtomicLong due = new AtomicLong(dueAfter(first));
    return new RepeatingTimer(
            queue, task, executor, () -> rules.atRate(queue.now(), due.addAndGet(period)))
        .runAt(due.get());
  }

  private long dueAfter(FiniteDuration delay) {
    return delay.length() <= 0 ? queue.now() : rules.once(queue.now(), delay.toNanos());
  }

  private static long period(FiniteDuration period) {
    if (period.length() <= 0) {
      throw new IllegalArgumentException("a timer's period must be positive, not " + period);
    }
    return Math.min(period.toNanos(), TimerRules.LONGEST_DELAY);
  }

  @Override
  public double maxFrequency() {
    return 1e9 / rules.tick();
  }

  /** Dispatchers end their threads by the tasks that run here. */
  @Override
  public void close() {
    for (Runnable task : queue.close()) {
      try {
        if (task instanceof Scheduler.TaskRunOnClose) {
          task.run();
        }
      } catch (Exception e) {
        log.error(e, "A timer's task has failed at the scheduler's end");
      }
    }
  }
}
