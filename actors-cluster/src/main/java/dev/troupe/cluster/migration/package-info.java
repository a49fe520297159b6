/** Reads what an earlier release has left in a node's folder, when the node starts. */
package dev.troupe.cluster.migration;
