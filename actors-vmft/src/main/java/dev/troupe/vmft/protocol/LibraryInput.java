package dev.troupe.vmft.protocol;

/** All that a node's library of programs accepts. */
public interface LibraryInput {}
