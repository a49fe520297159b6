package dev.troupe.aurora.volume;

/** All that a storage node accepts. */
interface StorageNodeInput {}
