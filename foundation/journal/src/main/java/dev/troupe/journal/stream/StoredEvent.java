package dev.troupe.journal.stream;

/** One event as it is stored. */
public record StoredEvent(long sequence, byte[] bytes) {}
