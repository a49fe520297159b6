/** The functions that make semi, anti and cross joins, ranks and offsets of the other operators. */
package dev.troupe.mapreduce.pipeline.composed;
