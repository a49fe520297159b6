package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.input.Packing;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.apache.pekko.annotation.InternalApi;

/**
 * How release 0.2 reads: a lone CR ends no line, a word is letters alone, and nothing is unpacked.
 * A job that began by these rules before an upgrade ends by them, so that all its splits agree.
 */
@InternalApi
public final class FormerRules {

  /** The parameter that a worker adds for the task. */
  private static final String PARAMETER = "job.former-rules";

  /** The rules of the task that a thread runs, shared with the threads that its tasks start. */
  private static final class OfThread {
    final Thread runner = Thread.currentThread();
    volatile boolean hold;
  }

  private static final ThreadLocal<OfThread> OF_THREAD = new InheritableThreadLocal<>();

  private FormerRules() {}

  /** The job, to be run by these rules. */
  public static JobSpec on(JobSpec job) {
    Map<String, String> parameters = new TreeMap<>(job.parameters());
    parameters.put(PARAMETER, "true");
    return job.withParameters(parameters);
  }

  /** Whether a job with these parameters is run by these rules. */
  public static boolean holdFor(Parameters parameters) {
    return parameters.asMap().containsKey(PARAMETER);
  }

  private static boolean holdFor(JobSpec job) {
    return job.parameters().containsKey(PARAMETER);
  }

  /** Whether they hold for the task that calls this, for code that is not told its job. */
  public static boolean holdHere() {
    OfThread rules = OF_THREAD.get();
    return rules != null && rules.hold;
  }

  /** Runs a task of the job, so that {@link #holdHere} answers for it. */
  static <T> T during(JobSpec job, Callable<T> task) throws Exception {
    OfThread rules = OF_THREAD.get();
    if (rules == null || !rules.runner.equals(Thread.currentThread())) {
      rules = new OfThread();
      OF_THREAD.set(rules);
    }
    rules.hold = holdFor(job);
    try {
      return task.call();
    } finally {
      rules.hold = false;
    }
  }

  /** Finished tasks have read their share of a packed file as text, so no result is right. */
  public static Optional<String> refusal(JobSpec job, String path, byte[] head) {
    return holdFor(job) && Packing.isPacked(job, head)
        ? Optional.of(path + " is packed, so " + JobFormat.NEEDS_UPGRADE)
        : Optional.empty();
  }
}
