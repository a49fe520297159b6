package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.annotation.InternalApi;

/**
 * A job that is a stage of a pipeline on a cluster.
 *
 * @param pipeline the id of that run, which is the name of the chain's folder and no job's id
 * @param name the pipeline's
 * @param number from 1 to {@code count}; the last one if the job runs several
 * @param work what the stage does, for people
 */
@InternalApi
public record PipelineStage(String pipeline, String name, int number, int count, String work) {

  /** The parameter that only a stage has. */
  public static final String NUMBER = "job.stage.number";

  /** The parameter with the folder that the last stage's output will become. */
  public static final String OUTPUT = "job.stage.output";

  /**
   * The parameter with the number of reduce tasks, which lets the stage shuffle its groups in
   * blocks. The result has the same bytes without it.
   */
  public static final String BLOCKS = "job.stage.blocks";

  /** The parameter of a small stage, with the last stage that its only reduce task runs. */
  public static final String SMALL_UP_TO = "job.stage.small-up-to";

  /** Ends the work of such a job. */
  public static final String IN_ONE_TASK = ", in one task";

  /** Begins the work of a job that is followed by another one of the same stage. */
  public static final String PREPARES = "keys for the ";

  private static final Pattern STEP =
      Pattern.compile("/\\.mapreduce/(_temporary-[\\w.-]+)/step-\\d+");

  private static final Pattern NAME =
      Pattern.compile(
          "(.*?), (?:stage|stages \\d+ to) (\\d{1,9}) of (\\d{1,9}): (.*)", Pattern.DOTALL);

  /** Whether the job runs the user's lambdas, although its mapper and reducer are Troupe's. */
  public static boolean is(JobSpec job) {
    return job.parameters().containsKey(NUMBER);
  }

  /** The number of the stage whose output a job writes. */
  public static int lastOf(Parameters ofJob) {
    return (int) ofJob.get(SMALL_UP_TO, ofJob.get(NUMBER, 0));
  }

  /** The job with {@link #BLOCKS} if it is a stage, and may have them; else without. */
  public static JobSpec withBlocks(JobSpec job, boolean allowed) {
    if (!is(job)) {
      return job;
    }
    Map<String, String> parameters = new TreeMap<>(job.parameters());
    parameters.remove(BLOCKS);
    if (allowed && !job.isMapOnly()) {
      parameters.put(BLOCKS, String.valueOf(job.reducers()));
    }
    return job.withParameters(parameters);
  }

  /** The id of the job's pipeline. Jobs with the same id have the same jars. */
  public static Optional<String> pipelineOf(JobSpec job) {
    return is(job) ? pipelineOf(job.outputFolder()) : Optional.empty();
  }

  private static Optional<String> pipelineOf(String outputFolder) {
    Matcher output = STEP.matcher(outputFolder);
    return output.matches() ? Optional.of(output.group(1)) : Optional.empty();
  }

  /** Reads the stage from the job's name, because a status has no parameters. */
  public static Optional<PipelineStage> of(JobStatus job) {
    Matcher name = NAME.matcher(job.name());
    return pipelineOf(job.outputFolder())
        .filter(id -> name.matches())
        .map(
            id ->
                new PipelineStage(
                    id,
                    name.group(1),
                    Integer.parseInt(name.group(2)),
                    Integer.parseInt(name.group(3)),
                    name.group(4)));
  }

  public boolean isLast() {
    return number == count && !work.startsWith(PREPARES);
  }
}
