package dev.troupe.mapreduce.migration;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.pipeline.aggregate.Running;
import dev.troupe.mapreduce.pipeline.composed.Offsets;
import dev.troupe.mapreduce.pipeline.plan.Destination;
import dev.troupe.mapreduce.pipeline.plan.Plan;
import java.io.OutputStream;
import java.io.Serializable;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;

/** Keeps a pipeline's stages from workers of release 0.6, if those could not run them. */
public final class StageVersion {
  private static final String NEEDS_VERSION = "job.stage.needs-version";

  private StageVersion() {}

  /** Marks the stages of a plan that a task of release 0.6 could not run. */
  public static Map<String, String> mark(Plan plan) {
    AtomicBoolean found =
        new AtomicBoolean(
            plan.stages().stream()
                .anyMatch(it -> it.shuffle() == null && it.end() instanceof Destination.ToRows));
    var unused =
        plan.write(
            OutputStream.nullOutputStream(), part -> found.compareAndSet(false, isOf7(part)));
    return found.get() ? Map.of(NEEDS_VERSION, "7") : Map.of();
  }

  private static boolean isOf7(Object part) {
    return part instanceof Offsets
        || part instanceof Running
        || (part instanceof RandomGenerator && !(part instanceof Serializable));
  }

  /** Why such a stage cannot run yet. */
  public static Optional<String> refusal(JobSpec job, int clusterVersion) {
    return job.parameters().containsKey(NEEDS_VERSION) && clusterVersion > 0 && clusterVersion < 7
        ? Optional.of(
            "lag, lead, running, a generator other than Random, and a table that is stored because it draws by chance or reads the clock need the cluster version 0.7; run the pipeline when all nodes are upgraded")
        : Optional.empty();
  }
}
