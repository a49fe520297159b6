package dev.troupe.raft.protocol;

/** All that a node's client accepts. */
public interface ClientCommand {}
