/**
 * MapReduce on the members of a Pekko cluster. Begin at {@link
 * dev.troupe.mapreduce.cluster.MapReduceNode}.
 */
package dev.troupe.mapreduce.cluster;
