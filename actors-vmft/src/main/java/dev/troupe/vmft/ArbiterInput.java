package dev.troupe.vmft;

/** All that the arbiter accepts. */
interface ArbiterInput {}
