/**
 * Aggregates, and the shuffle that runs them. Tasks flush their partial states whenever memory is
 * full, so each built-in state is exact: no result depends on the heap or on the splits.
 */
package dev.troupe.mapreduce.pipeline.aggregate;
