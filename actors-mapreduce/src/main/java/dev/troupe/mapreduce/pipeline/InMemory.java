package dev.troupe.mapreduce.pipeline;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.pipeline.review.ReviewedPlan;
import dev.troupe.mapreduce.pipeline.run.ListRun;
import java.util.List;
import java.util.Map;

/**
 * Runs a pipeline on lists, for its unit test. Its stages, tasks and checks are those of a local
 * run, in the calling thread and a temporary folder.
 */
public final class InMemory {
  private InMemory() {}

  /**
   * The rows that the pipeline would write. Only a sort or a top defines their order.
   *
   * @param inputs records, or strings for an input of lines
   * @throws InvalidJobException for a mistake in the pipeline; an exception of one of its functions
   *     is thrown as it is
   */
  public static List<Object> run(Pipeline pipeline, List<?>... inputs) {
    return run(pipeline, Map.of(), inputs);
  }

  /** Runs it with the parameters that {@code -D} would set. */
  public static List<Object> run(
      Pipeline pipeline, Map<String, String> parameters, List<?>... inputs) {
    return run(pipeline, parameters, false, inputs).get("");
  }

  /** The rows of each output of a pipeline that returns {@link Output#all}, by its name. */
  public static Map<String, List<Object>> runAll(
      Pipeline pipeline, Map<String, String> parameters, List<?>... inputs) {
    return run(pipeline, parameters, true, inputs);
  }

  private static Map<String, List<Object>> run(
      Pipeline pipeline, Map<String, String> parameters, boolean named, List<?>[] inputs) {
    Parameters given = new Parameters(parameters);
    ReviewedPlan reviewed = Inputs.plan(pipeline, inputs.length, given);
    if (reviewed.plan().namesResults() != named) {
      throw new InvalidJobException(
          named
              ? "the pipeline has one output without a name; call InMemory.run"
              : "the pipeline names its outputs; call InMemory.runAll");
    }
    return ListRun.run(reviewed, List.of(inputs), given, pipeline.getClass().getClassLoader());
  }
}
