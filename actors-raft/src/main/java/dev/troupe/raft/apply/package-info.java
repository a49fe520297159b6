/**
 * Applies committed entries to the state machine, and answers queries. Begin at {@code
 * RaftApplier}.
 */
package dev.troupe.raft.apply;
