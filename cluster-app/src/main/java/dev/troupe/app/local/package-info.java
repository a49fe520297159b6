/** Starts and stops the nodes of {@code troupe up}. Begin at {@code LocalCluster}. */
package dev.troupe.app.local;
