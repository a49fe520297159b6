package dev.troupe.aurora.volume;

import org.apache.pekko.annotation.InternalApi;

/** All that a storage node accepts. */
@InternalApi
public interface StorageNodeInput {}
