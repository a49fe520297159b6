package dev.troupe.mapreduce.migration;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.AttemptId;
import java.util.Map;
import java.util.TreeMap;

/**
 * Starts a job of format 2 again, with its id, splits and jar. Its finished tasks have cut lines
 * and words by other rules, so nothing of theirs may reach the result: reduce tasks refuse their
 * map output, and each new part replaces the one of its name.
 */
public final class RestartedJobs {
  private static final String RESTARTED = "job.restarted";

  private RestartedJobs() {}

  static JobSpec restarted(JobSpec job) {
    Map<String, String> parameters = new TreeMap<>(job.parameters());
    // Release 0.2 ignored it. A suffix would put the new parts beside the old ones.
    parameters.remove("output.compression");
    parameters.remove("job.noted.run by the rules of fd3f04f6");
    parameters.put(RESTARTED, "true");
    return job.withParameters(parameters);
  }

  /** Whether the job has a {@link FirstRun}. */
  public static boolean is(JobSpec job) {
    return job.parameters().containsKey(RESTARTED);
  }

  /**
   * Whether the job's tasks may run. Before the cluster version 7, a node of 0.6 could go on with
   * the first run, or take its map output.
   */
  public static boolean mayRun(JobSpec job, int clusterVersion) {
    return clusterVersion >= 7 || !is(job);
  }

  /** The lowest number of the job's attempts. Those below it belong to its first run. */
  public static int firstAttempt(JobSpec job) {
    return is(job) ? 1_000 * AttemptId.NUMBERS_OF_AN_INCARNATION : 0;
  }
}
