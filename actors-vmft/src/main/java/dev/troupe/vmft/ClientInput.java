package dev.troupe.vmft;

/** All that a node's client accepts. */
interface ClientInput {}
