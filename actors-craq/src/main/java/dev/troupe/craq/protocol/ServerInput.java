package dev.troupe.craq.protocol;

/** All that a node's server accepts. */
public interface ServerInput {}
