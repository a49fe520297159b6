package dev.troupe.mapreduce.migration;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Submit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Takes out of a submission what a client of 0.6 has put in for the registries before it. */
public final class Submissions {
  private static final String INPUT_MARK =
      "/this job needs a newer version of Troupe on the masters' node";
  private static final Pattern OUTPUT_MARK =
      Pattern.compile("^\\([^)]* a newer version of Troupe [^)]*\\) ");
  private static final String GIVEN_INPUT = "job.input.given.";

  private Submissions() {}

  /** Returns the submission without the marks in its paths. */
  public static Submit unmarked(Submit submit) {
    JobSpec job = submit.spec();
    return new Submit(
        submit.replyTo(),
        submit.id(),
        submit.job(),
        job.withOutputFolder(OUTPUT_MARK.matcher(job.outputFolder()).replaceFirst(""))
            .withInputs(job.inputs().stream().filter(path -> !path.equals(INPUT_MARK)).toList()));
  }

  /**
   * Returns the job with the patterns that its command has expanded, since a commit may have
   * outdated those paths. Its fingerprint is that of the job with the paths.
   */
  public static JobSpec withPatterns(JobSpec job) {
    Map<String, String> parameters = new TreeMap<>(job.parameters());
    List<String> given = new ArrayList<>();
    while (parameters.containsKey(GIVEN_INPUT + given.size())) {
      given.add(parameters.remove(GIVEN_INPUT + given.size()));
    }
    return given.isEmpty() ? job : job.withInputs(given).withParameters(parameters);
  }
}
