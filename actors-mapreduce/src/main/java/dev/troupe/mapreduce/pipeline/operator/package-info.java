/** The steps and shuffles that a pipeline's tasks carry out. */
package dev.troupe.mapreduce.pipeline.operator;
