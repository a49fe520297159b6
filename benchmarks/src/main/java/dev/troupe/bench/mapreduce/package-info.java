/**
 * MapReduce as its users start it, beside Spark, Hadoop's local runner and one hand-written thread.
 * The users' programs for Troupe, Spark and Hadoop are sources among the resources, in {@code
 * mapreduce-jobs}, because the build must not depend on the peers.
 */
package dev.troupe.bench.mapreduce;
