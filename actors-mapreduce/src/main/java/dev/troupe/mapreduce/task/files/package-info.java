/**
 * From a job's inputs to its map tasks: {@code FileWalk} finds the files, {@code SplitPlan} divides
 * them among tasks, and {@code FileList} names the small files that share one.
 */
package dev.troupe.mapreduce.task.files;
