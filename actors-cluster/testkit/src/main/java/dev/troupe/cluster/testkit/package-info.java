/**
 * Real nodes with Troupe's systems in one JVM. Begin at {@link
 * dev.troupe.cluster.testkit.TroupeCluster}.
 */
package dev.troupe.cluster.testkit;
