package dev.troupe.mapreduce.migration;

import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.Query;
import dev.troupe.mapreduce.pipeline.aggregate.Collect;
import dev.troupe.mapreduce.pipeline.aggregate.Percentile;
import dev.troupe.mapreduce.pipeline.composed.Functions;
import dev.troupe.mapreduce.pipeline.plan.Plan;
import java.io.OutputStream;
import java.io.Serializable;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/** Finds the {@link HashedParameters} of a pipeline's stages. */
public final class StageParameters {
  private StageParameters() {}

  /** Those that all its stages have. */
  public static Map<String, String> of(Plan plan, Object pipeline) {
    AtomicBoolean found = new AtomicBoolean(pipeline instanceof Query || plan.namesResults());
    var unused =
        plan.write(
            OutputStream.nullOutputStream(), part -> found.compareAndSet(false, isNewer(part)));
    return found.get() ? Map.ofEntries(HashedParameters.OPERATORS) : Map.of();
  }

  /** Whether release 0.5 lacked it. That sent only serializable pipelines to its tasks. */
  private static boolean isNewer(Object part) {
    return part instanceof Collect
        || part instanceof Percentile
        || part.getClass().getPackageName().equals(Functions.class.getPackageName())
        || (part instanceof Pipeline && !(part instanceof Serializable));
  }
}
