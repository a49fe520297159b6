package dev.troupe.frangipani.petal;

import org.apache.pekko.annotation.InternalApi;

/** All that a server accepts. */
@InternalApi
public interface ServerCommand {}
