/** The functions that make semi, anti and cross joins and ranks of the other operators. */
package dev.troupe.mapreduce.pipeline.composed;
