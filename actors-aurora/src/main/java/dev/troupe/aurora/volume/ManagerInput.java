package dev.troupe.aurora.volume;

import org.apache.pekko.annotation.InternalApi;

/** All that the manager accepts. */
@InternalApi
public interface ManagerInput {}
