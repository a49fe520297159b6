package dev.troupe.app.mapreduce;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.Screen;
import dev.troupe.app.gfs.Progress;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskCount;
import dev.troupe.mapreduce.chain.ChainJob;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Shows on standard error how a job goes on, until it has ended. */
public final class JobWatch {

  /** Between questions. The end is told at once, so only a bar needs to ask often. */
  private static final long BAR_MILLIS = 200;

  private static final long PLAIN_MILLIS = 1_000;

  private static final Duration PLAIN_INTERVAL = Duration.ofSeconds(2);

  /** How long the node that coordinates may be away before the command gives up. */
  private static final Duration SILENCE = Duration.ofMinutes(10);

  private static final Duration FIRST_STEP = Duration.ofSeconds(30);

  private static final int PERCENT = 100;
  private static final int BAR = 10;

  private final Function<String, JobStatus> statusOf;
  private final Function<String, CompletableFuture<JobStatus>> endOf;
  private final Screen screen;
  private final long pauseMillis;

  /** Shows jobs of this cluster. */
  public JobWatch(JobClient jobs, PrintWriter err) {
    this(err, jobs::status, jobs::whenEnded);
  }

  JobWatch(
      PrintWriter err,
      Function<String, JobStatus> statusOf,
      Function<String, CompletableFuture<JobStatus>> endOf) {
    this.endOf = endOf;
    this.statusOf = statusOf;
    boolean terminal = Progress.isTerminal();
    this.screen = new Screen(err, terminal, PLAIN_INTERVAL);
    this.pauseMillis = terminal ? BAR_MILLIS : PLAIN_MILLIS;
  }

  /** Returns how the job has ended. */
  public JobStatus untilEnd(JobStatus first) throws InterruptedException {
    CompletableFuture<JobStatus> end = endOf.apply(first.job());
    try {
      BlockingQueue<JobStatus> told = new ArrayBlockingQueue<>(1);
      var unused = end.thenAccept(told::add);
      return untilEnd(first, told);
    } finally {
      end.cancel(false);
    }
  }

  /**
   * Waits a while for a chain's driver, which finds a wrong path or parameter before the first
   * step. Returns at once for a job, and for a chain that has to wait for a driver.
   */
  public JobStatus untilFirstStep(JobStatus first) throws InterruptedException {
    JobStatus now = first;
    long began = System.nanoTime();
    while (now.phase() == JobPhase.WAITING
        && now.workers() > 0
        && System.nanoTime() - began < FIRST_STEP.toNanos()) {
      Thread.sleep(BAR_MILLIS);
      now = next(now);
    }
    return now;
  }

  private JobStatus untilEnd(JobStatus first, BlockingQueue<JobStatus> told)
      throws InterruptedException {
    JobStatus now = first;
    String shown = null;
    while (!now.phase().isLast()) {
      String line = title(now) + " is " + now.phase().name().toLowerCase(Locale.ROOT);
      if (!line.equals(shown)) {
        shown = line;
        screen.line(line);
      }
      screen.progress(bars(now), text(now));
      JobStatus ended = told.poll(pauseMillis, TimeUnit.MILLISECONDS);
      now = ended == null ? next(now) : ended;
    }
    screen.clear();
    return now;
  }

  private static String title(JobStatus job) {
    return ChainJob.namesStep(job) ? job.job() + " (" + job.name() + ")" : job.job();
  }

  /** The job goes on, or waits, while the node that coordinates it starts again. */
  private JobStatus next(JobStatus last) {
    long began = System.nanoTime();
    while (true) {
      try {
        return statusOf.apply(last.job());
      } catch (JobRefusedException | CommandFailure e) {
        boolean lasting = e instanceof JobRefusedException refused && !refused.mayAskAgain();
        if (lasting
            || Thread.currentThread().isInterrupted()
            || System.nanoTime() - began > SILENCE.toNanos()) {
          throw e;
        }
        screen.line("  " + e.getMessage() + "; the job goes on when it is back");
      }
    }
  }

  /** A bar for each phase, within 80 columns also for the largest job. */
  static String bars(JobStatus job) {
    String reduce = job.reduces().total() == 0 ? "" : "  reduce " + bar(job.reduces());
    return "map " + bar(job.maps()) + reduce + "  workers " + job.workers();
  }

  private static String bar(TaskCount tasks) {
    return Screen.bar(tasks.part(), BAR) + " " + tasks.done() + "/" + tasks.total();
  }

  private static String text(JobStatus job) {
    return "map "
        + text(job.maps())
        + ", reduce "
        + text(job.reduces())
        + ", workers "
        + job.workers();
  }

  private static String text(TaskCount tasks) {
    return String.format(
        Locale.ROOT, "%d of %d (%.0f%%)", tasks.done(), tasks.total(), PERCENT * tasks.part());
  }
}
