package dev.troupe.mapreduce.pipeline.review;

import dev.troupe.mapreduce.pipeline.plan.Plan;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/**
 * A plan, and what its review has found.
 *
 * @param pipeline the name of its class
 * @param warnings each begins with the user's line
 * @param needsMicroseconds whether the output may fail on an input's time with nanoseconds
 * @param needsNewWorkers whether those of release 0.5 cannot run it
 */
@InternalApi
public record ReviewedPlan(
    Plan plan,
    String pipeline,
    List<String> warnings,
    boolean needsMicroseconds,
    boolean needsNewWorkers) {}
