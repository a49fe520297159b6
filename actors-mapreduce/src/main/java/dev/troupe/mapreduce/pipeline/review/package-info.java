/**
 * Finds the slips that a compiler lets through, before any task starts. It refuses what is surely
 * wrong, and warns where a right program may look the same.
 */
package dev.troupe.mapreduce.pipeline.review;
