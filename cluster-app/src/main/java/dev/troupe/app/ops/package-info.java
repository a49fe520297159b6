/**
 * A cluster as commands see it: the files, processes and ports of its nodes, and their statuses.
 * Nothing here loads Pekko before a command needs the data port, so commands start quickly.
 *
 * <p>Begin at {@code LocalCluster} for the nodes of {@code troupe up}, and at {@code StatusClient}
 * for any cluster. Their parts are in {@code local} and {@code client}, and {@code admin} builds on
 * them.
 */
package dev.troupe.app.ops;
