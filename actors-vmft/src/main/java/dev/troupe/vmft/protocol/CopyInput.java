package dev.troupe.vmft.protocol;

/** All that a copy of a guest accepts. */
public interface CopyInput {}
