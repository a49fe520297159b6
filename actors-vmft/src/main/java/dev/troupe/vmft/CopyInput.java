package dev.troupe.vmft;

/** All that a copy of a guest accepts. */
interface CopyInput {}
