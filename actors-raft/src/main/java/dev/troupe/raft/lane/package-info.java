/**
 * Raft's direct connections, the thread on which its members run, and the repair of Artery's
 * connections. Begin at {@code Lanes} and {@code NodeLoop}.
 */
package dev.troupe.raft.lane;
