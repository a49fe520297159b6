/** Cuts a pipeline into stages at its shuffles, and fuses the steps between them. */
package dev.troupe.mapreduce.pipeline.plan;
