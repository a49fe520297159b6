package dev.troupe.journal;

import org.apache.pekko.annotation.InternalApi;

/** One event as it is stored. */
@InternalApi
public record StoredEvent(long sequence, byte[] bytes) {}
