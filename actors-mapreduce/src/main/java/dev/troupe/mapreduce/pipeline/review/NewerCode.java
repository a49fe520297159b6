package dev.troupe.mapreduce.pipeline.review;

import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.Query;
import dev.troupe.mapreduce.pipeline.aggregate.Collect;
import dev.troupe.mapreduce.pipeline.aggregate.Percentile;
import dev.troupe.mapreduce.pipeline.composed.Functions;
import dev.troupe.mapreduce.pipeline.plan.Plan;
import java.io.OutputStream;
import java.io.Serializable;
import java.util.concurrent.atomic.AtomicBoolean;

/** Tells the plans that a worker of release 0.5 cannot read, as it lacks their classes. */
final class NewerCode {
  private NewerCode() {}

  static boolean isIn(Plan plan, Object pipeline) {
    AtomicBoolean found = new AtomicBoolean(pipeline instanceof Query || plan.namesResults());
    var unused =
        plan.write(
            OutputStream.nullOutputStream(), part -> found.compareAndSet(false, isNewer(part)));
    return found.get();
  }

  /** That release has sent no pipeline to its tasks unless it was serializable. */
  private static boolean isNewer(Object part) {
    return part instanceof Collect
        || part instanceof Percentile
        || part.getClass().getPackageName().equals(Functions.class.getPackageName())
        || (part instanceof Pipeline && !(part instanceof Serializable));
  }
}
