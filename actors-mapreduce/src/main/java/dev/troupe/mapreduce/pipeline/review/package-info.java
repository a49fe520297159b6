/**
 * Finds the slips that a compiler lets through, before any task starts. It refuses them, and a
 * parameter lets the rare right program pass that looks the same.
 */
package dev.troupe.mapreduce.pipeline.review;
