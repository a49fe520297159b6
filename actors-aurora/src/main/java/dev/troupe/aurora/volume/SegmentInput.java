package dev.troupe.aurora.volume;

/** All that a segment accepts. */
interface SegmentInput {}
