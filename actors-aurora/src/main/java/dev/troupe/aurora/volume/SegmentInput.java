package dev.troupe.aurora.volume;

import org.apache.pekko.annotation.InternalApi;

/** All that a segment accepts. */
@InternalApi
public interface SegmentInput {}
