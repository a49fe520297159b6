package dev.troupe.aurora.volume;

import org.apache.pekko.annotation.InternalApi;

/** All that a node's database instance accepts. */
@InternalApi
public interface InstanceInput {}
