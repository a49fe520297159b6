package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.TaskProgress;
import dev.troupe.mapreduce.task.TaskStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

/** An attempt that runs, watched for its limits. */
final class Attempt {

  private static final Duration TO_EXPLAIN = Duration.ofSeconds(2);

  /** What a JVM may take to start on a machine that is very busy; that is not the job's fault. */
  private static final Duration TO_START = Duration.ofSeconds(60);

  private final AttemptId id;
  private final JobSpec job;
  private final ChildOrder order;
  private final Consumer<TaskProgress> progress;
  private final long started;

  private ChildProcess child;

  /** Only a JVM that has yet to start has a reason to be silent. A warm one may be frozen. */
  private boolean awaitsJvm;

  private Fault verdict;
  private long signs;
  private long pauses;
  private long lastSign;
  private long askedToEnd;

  Attempt(AttemptId id, JobSpec job, ChildOrder order, Consumer<TaskProgress> progress, long now) {
    this.id = id;
    this.job = job;
    this.order = order;
    this.progress = progress;
    started = now;
    lastSign = now;
  }

  AttemptId id() {
    return id;
  }

  JobSpec job() {
    return job;
  }

  ChildOrder order() {
    return order;
  }

  /** It runs in this process from now on; false if it was ended before. */
  synchronized boolean runIn(ChildProcess process) {
    TaskStatus status = process.status();
    status.reset();
    signs = status.signs();
    child = process;
    awaitsJvm = !process.hasStarted();
    return verdict == null;
  }

  /**
   * It no longer runs, and its process serves others. Says why it was ended; null if it was not.
   */
  synchronized Fault finish() {
    child = null;
    return verdict;
  }

  /** If so, its process ends even though the task may just have ended well. */
  synchronized boolean wasAskedToEnd() {
    return askedToEnd != 0;
  }

  /** Ends it for this reason, unless there was one before. */
  synchronized void end(Fault fault) {
    if (verdict == null) {
      verdict = fault;
      if (child != null) {
        child.kill();
      }
    }
  }

  /** Called now and then: tells the progress, and ends the attempt when a limit is passed. */
  void check(long now) {
    ChildProcess running = running();
    if (running == null) {
      return;
    }
    try {
      if (running.sandbox().isPresent()) {
        running.sandbox().get().watchRing();
      }
    } catch (IOException e) {
      end(running, Fault.Kind.DISK, "the task's output is given up: " + e);
    }
    boolean goesOn = running.status().signs() != signs;
    if (goesOn || (awaitsJvm && !running.status().hasBegun())) {
      progress.accept(running.status().progress()); // who hears nothing knows that it hangs
    }
    if (goesOn || running.status().pauses() != pauses) {
      signs = goesOn ? running.status().signs() : signs;
      pauses = running.status().pauses();
      lastSign = now;
    }
    if (askedToEnd != 0) {
      if (now - askedToEnd > TO_EXPLAIN.toNanos()) {
        end(running, Fault.Kind.TIME_OUT, "the task has taken too long, and does not answer");
      }
    } else if (!running.status().hasBegun()) {
      if (now - started > TO_START.toNanos()) {
        end(running, Fault.Kind.TIME_OUT, "the job's JVM does not start");
      }
    } else if (now - lastSign > job.silence().toNanos()) {
      giveUp(running, "no progress for " + text(job.silence(), "job.silence-seconds"), now);
    } else if (now - started > job.limit().toNanos()) {
      giveUp(running, "not done within " + text(job.limit(), "job.limit-seconds"), now);
    }
  }

  private synchronized ChildProcess running() {
    return verdict == null ? child : null;
  }

  private static String text(Duration limit, String parameter) {
    return "%s s, which -D %s=N changes".formatted(limit.toSeconds(), parameter);
  }

  /** The child itself can tell where it is; if it does not, it is ended all the same. */
  private synchronized void giveUp(ChildProcess running, String text, long now) {
    if (child == null) {
      return; // it has just ended, and its process may serve another attempt
    }
    askedToEnd = now;
    if (!running.giveUp(order.toGiveUp(text))) {
      end(running, Fault.Kind.TIME_OUT, text);
    }
  }

  private void end(ChildProcess running, Fault.Kind kind, String text) {
    end(new Fault(kind, text, "", running.status().record(), -1));
  }
}
