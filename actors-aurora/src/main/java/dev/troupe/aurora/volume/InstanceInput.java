package dev.troupe.aurora.volume;

/** All that a node's database instance accepts. */
interface InstanceInput {}
