/**
 * Runs the drivers of chains on a worker's node. A driver is a task that takes no slot, and reaches
 * the cluster through its node. {@link dev.troupe.mapreduce.chain} has the protocol.
 */
package dev.troupe.mapreduce.cluster.driver;
