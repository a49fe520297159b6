/**
 * Carries messages between nodes, and bundles the heartbeats of many groups. Begin at {@code
 * PekkoNetwork}.
 */
package dev.troupe.raft.transport;
