/**
 * Typed pipelines over tables, which are planned into a few ordinary jobs, as in FlumeJava. Begin
 * with {@link dev.troupe.mapreduce.pipeline.Pipeline}.
 */
package dev.troupe.mapreduce.pipeline;
