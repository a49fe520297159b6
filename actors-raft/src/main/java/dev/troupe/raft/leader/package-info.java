/**
 * The parts of a leader: replication, reads, and changes of members. Begin at {@code Replicator}
 * and {@code Progress}.
 */
package dev.troupe.raft.leader;
