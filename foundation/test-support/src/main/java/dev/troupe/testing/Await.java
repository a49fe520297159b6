package dev.troupe.testing;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;

/**
 * The way in which tests wait for other threads and processes. A wait that fails shows what it saw
 * last, and the {@link NodeLogs}. A limit that the caller gives is already {@link
 * TimeFactor#dilated}.
 */
public final class Await {
  public static final Duration LIMIT = TimeFactor.dilated(Duration.ofMinutes(2));

  private static final Duration STAGE_LIMIT = TimeFactor.dilated(Duration.ofMinutes(5));

  private Await() {}

  /** Waits until a condition holds. What it throws ends the wait. */
  public static void until(Callable<Boolean> condition) {
    until("the condition holds", condition);
  }

  public static void until(String what, Callable<Boolean> condition) {
    until(what, LIMIT, condition);
  }

  public static void until(String what, Duration limit, Callable<Boolean> condition) {
    value(what, limit, condition, holds -> holds);
  }

  /** Returns the first value that is as wanted. What is thrown ends the wait. */
  public static <T> T value(String what, Duration limit, Callable<T> check, Predicate<T> wanted) {
    return new Poll<>(check, wanted, thrown -> false).run(what, limit);
  }

  /** As {@link #until}, for a node that may not answer yet: an exception counts as "not yet". */
  public static void eventually(String what, Duration limit, Callable<Boolean> condition) {
    eventually(what, limit, condition, holds -> holds);
  }

  /** As {@link #value}; an exception counts as "not yet". */
  public static <T> T eventually(
      String what, Duration limit, Callable<T> check, Predicate<T> wanted) {
    return new Poll<>(check, wanted, thrown -> thrown instanceof Exception).run(what, limit);
  }

  /** Repeats assertions until they pass, and throw nothing else. */
  public static void asserted(Duration limit, ThrowingRunnable assertions) {
    success(
        limit,
        () -> {
          try {
            assertions.run();
            return true;
          } catch (Exception | Error thrown) {
            throw thrown;
          } catch (Throwable other) {
            throw new IllegalStateException(other);
          }
        });
  }

  /** As {@link #asserted}, for a call with a result. */
  public static <T> T success(Duration limit, Callable<T> call) {
    Predicate<Throwable> notYet =
        thrown -> thrown instanceof Exception || thrown instanceof AssertionError;
    return new Poll<>(call, any -> true, notYet).run("the assertions pass", limit);
  }

  /** The result of a stage, as {@code join} gives it, but within a limit. */
  public static <T> T await(CompletionStage<T> stage) {
    var result = stage.toCompletableFuture();
    // The limit must not fail the stage itself, which others may hold.
    var ended = result.handle((value, failure) -> true);
    if (!ended.completeOnTimeout(false, STAGE_LIMIT.toMillis(), TimeUnit.MILLISECONDS).join()) {
      throw new AssertionError("no result within " + STAGE_LIMIT + NodeLogs.recent());
    }
    return result.join();
  }

  /** Sets the pace of a load, or the length of a fault. To wait for something, ask for it. */
  public static void pause(Duration time) {
    try {
      Thread.sleep(time.toMillis());
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /** Turns an interrupt, by which JUnit ends a test that is out of time, into a failure. */
  public static AssertionError interrupted(InterruptedException e) {
    Thread.currentThread().interrupt();
    return new AssertionError("interrupted", e);
  }

  /** One wait, and what it has seen last. */
  private static final class Poll<T> {
    private static final long USUAL_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Callable<T> check;
    private final Predicate<T> wanted;
    private final Predicate<Throwable> notYet;
    private T value;
    private Throwable thrown;
    private boolean holds;
    private long checkNanos;

    Poll(Callable<T> check, Predicate<T> wanted, Predicate<Throwable> notYet) {
      this.check = check;
      this.wanted = wanted;
      this.notYet = notYet;
    }

    T run(String what, Duration limit) {
      NodeLogs.listen();
      try {
        Awaitility.await()
            .pollInSameThread() // conditions use the test's connections and fields
            .dontCatchUncaughtExceptions() // they may be those of a test beside this one
            .pollDelay(Duration.ZERO)
            .pollInterval((count, previous) -> pauseAfter(count))
            .atMost(limit)
            .until(this::checkOnce);
      } catch (ConditionTimeoutException late) {
        if (!holds) { // else a check that began in time has taken long
          throw failure("not within " + limit + ": " + what);
        }
      } catch (Exception e) { // Awaitility also throws checked ones
        if (e instanceof InterruptedException) {
          Thread.currentThread().interrupt();
          throw failure("interrupted before: " + what);
        }
        throw e;
      }
      return value;
    }

    private boolean checkOnce() throws Exception {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      long began = System.nanoTime();
      try {
        thrown = null;
        value = check.call();
        holds = wanted.test(value);
      } catch (Exception | AssertionError e) {
        if (e instanceof InterruptedException || !notYet.test(e)) {
          throw e;
        }
        thrown = e;
      }
      checkNanos = System.nanoTime() - began;
      return holds;
    }

    /** Most waits are short. A costly look must leave the processors to the nodes. */
    private Duration pauseAfter(int checks) {
      long growing = Math.min(1_000_000L << Math.min(checks, 10), USUAL_PAUSE_NANOS);
      return Duration.ofNanos(Math.max(growing, Math.min(2 * checkNanos, LONGEST_PAUSE_NANOS)));
    }

    private AssertionError failure(String problem) {
      String last = thrown == null ? "last value: " + value : "last thrown: " + thrown;
      return new AssertionError(problem + "\n" + last + NodeLogs.recent(), thrown);
    }
  }
}
