package dev.troupe.mapreduce.pipeline.review;

import dev.troupe.mapreduce.pipeline.plan.Plan;
import java.util.Map;

/**
 * A plan that has passed its review.
 *
 * @param pipeline the name of its class
 * @param ofAllStages parameters that each of its stages gets
 * @param unitesInputs whether it reads all inputs as one table
 */
public record ReviewedPlan(
    Plan plan, String pipeline, Map<String, String> ofAllStages, boolean unitesInputs) {}
