package dev.troupe.craq;

/** All that a node's server accepts. */
interface ServerInput {}
