package dev.troupe.journal.stream;

/**
 * An event with bytes that the replicated journal carries out in the same atomic write, and does
 * not store with the event. A write has at most one.
 */
@SuppressWarnings("ArrayRecordComponent") // It is never compared.
public record Annexed(Object event, byte[] annex) {}
