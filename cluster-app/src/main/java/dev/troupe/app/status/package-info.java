/**
 * Finds a cluster, asks its nodes how they stand, and shows the answers. Begin at {@code
 * KnownCluster} and {@code StatusClient}. Nothing here loads Pekko, so commands start quickly.
 */
package dev.troupe.app.status;
