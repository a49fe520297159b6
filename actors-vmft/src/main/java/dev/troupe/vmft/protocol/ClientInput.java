package dev.troupe.vmft.protocol;

/** All that a node's client accepts. */
public interface ClientInput {}
