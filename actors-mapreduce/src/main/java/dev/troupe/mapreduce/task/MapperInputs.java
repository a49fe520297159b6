package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.pekko.annotation.InternalApi;

/**
 * A job whose inputs have a mapper each is planned and mapped as one plain job for each input. The
 * map tasks are numbered input after input, so a task's number tells its mapper, also where two
 * inputs have the same file.
 */
@InternalApi
public final class MapperInputs {

  /**
   * Stands in such a job for the mapper's class. A worker that knows one mapper only then fails for
   * lack of the class, instead of mapping all inputs alike.
   */
  public static final String SEVERAL = "(a mapper for each input)";

  /** As a {@link #parameter} of one input, it replaces the job's size of splits. */
  public static final String SPLIT_BYTES = "job.stage.split-bytes";

  /** The parameter by which the job of one input knows its number, from 1. */
  static final String NUMBER = "job.input.number";

  private MapperInputs() {}

  /** The parameter that names the mapper of an input. */
  public static String mapper(int input) {
    return "job.mapper." + input;
  }

  /** The parameter that names the {@link InputKind} of an input. */
  public static String kind(int input) {
    return "job.input." + input;
  }

  /** The parameter that the job of one input sees under this name. */
  public static String parameter(int input, String name) {
    return kind(input) + "." + name;
  }

  private static String tasks(int input) {
    return "job.map-tasks." + input;
  }

  /** One job for each input; the job itself if it has one mapper. */
  public static List<JobSpec> of(JobSpec job) {
    return job.mapper().equals(SEVERAL)
        ? IntStream.range(0, job.inputs().size()).mapToObj(input -> only(job, input)).toList()
        : List.of(job);
  }

  /**
   * The job as it is journalled.
   *
   * @param tasks how many map tasks each job of {@link #of} has
   */
  public static JobSpec planned(JobSpec job, List<Integer> tasks) {
    if (!job.mapper().equals(SEVERAL)) {
      return job;
    }
    Map<String, String> parameters = new TreeMap<>(job.parameters());
    for (int input = 0; input < tasks.size(); input++) {
      parameters.put(tasks(input), tasks.get(input).toString());
    }
    return job.withParameters(parameters);
  }

  /** The job of {@link #of} that a map task of the planned job belongs to. */
  public static JobSpec ofTask(JobSpec job, int map) {
    if (!job.mapper().equals(SEVERAL)) {
      return job;
    }
    int end = 0;
    for (int input = 0; input < job.inputs().size(); input++) {
      end += Integer.parseInt(job.parameters().getOrDefault(tasks(input), "0"));
      if (map < end) {
        return only(job, input);
      }
    }
    throw new InvalidJobException("no input of the job has the map task " + map);
  }

  private static Map<String, String> parametersOf(JobSpec job, int input) {
    String prefix = parameter(input, "");
    Map<String, String> all = new TreeMap<>(job.parameters());
    job.parameters()
        .forEach(
            (name, value) -> {
              if (name.startsWith(prefix)) {
                all.put(name.substring(prefix.length()), value);
              }
            });
    all.put(NUMBER, String.valueOf(input + 1));
    return all;
  }

  private static JobSpec only(JobSpec job, int input) {
    Parameters own = new Parameters(parametersOf(job, input));
    return new JobSpec(
        job.name(),
        job.parameters().getOrDefault(mapper(input), SEVERAL + " " + input),
        job.reducer(),
        job.combiner(),
        job.partitioner(),
        InputKind.valueOf(job.parameters().getOrDefault(kind(input), job.input().name())),
        job.output(),
        List.of(job.inputs().get(input)),
        job.outputFolder(),
        job.reducers(),
        own.get(SPLIT_BYTES, job.splitBytes()),
        own.asMap(),
        job.jar(),
        job.attempts(),
        job.silence(),
        job.limit(),
        job.heapMegabytes(),
        job.skipBadRecords());
  }
}
