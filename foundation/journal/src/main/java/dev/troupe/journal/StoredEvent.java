package dev.troupe.journal;

/** One event as it is stored. */
public record StoredEvent(long sequence, byte[] bytes) {}
