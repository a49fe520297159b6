/** Raft as a typed actor. Begin with {@link dev.troupe.raft.typed.RaftBehavior}. */
package dev.troupe.raft.typed;
