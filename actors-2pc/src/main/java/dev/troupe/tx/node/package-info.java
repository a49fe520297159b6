/**
 * Starts the sites on a member of a cluster, and finds the others. Begin at {@code ClusterHost}.
 */
package dev.troupe.tx.node;
