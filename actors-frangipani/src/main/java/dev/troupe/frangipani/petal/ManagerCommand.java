package dev.troupe.frangipani.petal;

import org.apache.pekko.annotation.InternalApi;

/** All that the manager accepts. */
@InternalApi
public interface ManagerCommand {}
