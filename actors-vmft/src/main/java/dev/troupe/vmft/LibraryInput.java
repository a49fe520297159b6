package dev.troupe.vmft;

/** All that a node's library of programs accepts. */
interface LibraryInput {}
