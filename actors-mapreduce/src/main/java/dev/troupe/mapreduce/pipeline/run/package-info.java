/** Runs a pipeline's stages as ordinary jobs, or on lists. */
package dev.troupe.mapreduce.pipeline.run;
