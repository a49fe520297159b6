package dev.troupe.mapreduce.task.files;

import dev.troupe.mapreduce.api.JobSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.annotation.InternalApi;

/**
 * Carries a job's patterns beside the paths that a command has expanded them to. Only a registry of
 * release 0.2 needs those paths. A commit may have outdated them, so the planner lists the
 * patterns.
 */
@InternalApi
public final class GivenInputs {

  private static final String PREFIX = "job.input.given.";

  private GivenInputs() {}

  /** The job with these inputs, and its own in parameters. */
  public static JobSpec expanded(JobSpec job, List<String> paths) {
    if (paths.equals(job.inputs())) {
      return job;
    }
    Map<String, String> parameters = new TreeMap<>(job.parameters());
    for (int i = 0; i < job.inputs().size(); i++) {
      parameters.put(PREFIX + i, job.inputs().get(i));
    }
    return job.withInputs(paths).withParameters(parameters);
  }

  /** The job as it was before {@link #expanded}. */
  public static JobSpec restored(JobSpec job) {
    Map<String, String> parameters = new TreeMap<>(job.parameters());
    List<String> given = new ArrayList<>();
    while (parameters.containsKey(PREFIX + given.size())) {
      given.add(parameters.remove(PREFIX + given.size()));
    }
    return given.isEmpty() ? job : job.withInputs(given).withParameters(parameters);
  }
}
