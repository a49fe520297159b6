package dev.troupe.aurora.volume;

/** All that the manager accepts. */
interface ManagerInput {}
