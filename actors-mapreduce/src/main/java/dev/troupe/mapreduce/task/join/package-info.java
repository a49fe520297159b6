/**
 * A reduce-side join. The right table is the job's first input internally, so its rows come first
 * among a key's values, and no secondary sort is needed.
 */
package dev.troupe.mapreduce.task.join;
