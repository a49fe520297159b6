/** Learns a pipeline's types and lines from its lambdas. */
package dev.troupe.mapreduce.pipeline.type;
