package dev.troupe.raft;

/** All that a node's client accepts. */
interface ClientCommand {}
