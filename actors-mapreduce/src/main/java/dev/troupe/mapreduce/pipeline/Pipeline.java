package dev.troupe.mapreduce.pipeline;

import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.Steps;
import dev.troupe.mapreduce.pipeline.run.PipelineRun;
import dev.troupe.mapreduce.pipeline.type.CopiedByFields;

/**
 * A query over tables. It has a constructor without parameters, and runs wherever a {@link Chain}
 * does, or on lists with {@link InMemory}.
 *
 * <p>Its functions run in tasks, perhaps more than once for a row, so their results must follow
 * from their arguments. The local variables and the fields of the pipeline that they use are
 * serialized once, when {@code define} has returned, and each task gets a copy. Static fields are
 * not. A random generator among them gets a seed of its own in each task.
 */
public interface Pipeline extends Chain, CopiedByFields {

  /** Describes the query. No row is read yet. */
  Output define(Inputs in);

  @Override
  default Steps.Step run(Steps steps) throws InterruptedException {
    return PipelineRun.run(Inputs.plan(this, steps.inputs().size(), steps.parameters()), steps);
  }
}
