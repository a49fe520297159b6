package dev.troupe.vmft.protocol;

/** All that the arbiter accepts. */
public interface ArbiterInput {}
