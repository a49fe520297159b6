/**
 * What a system needs to run on a member of any Pekko cluster. Begin at {@link
 * dev.troupe.cluster.ClusterNode}.
 */
package dev.troupe.cluster;
