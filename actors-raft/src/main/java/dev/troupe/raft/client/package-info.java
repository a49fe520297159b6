/**
 * A node's client of a group, which finds the leader and repeats requests (§8). Begin at {@code
 * RaftClient}.
 */
package dev.troupe.raft.client;
