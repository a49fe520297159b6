package dev.troupe.journal;

import org.apache.pekko.annotation.InternalApi;

/**
 * An event with bytes that the replicated journal carries out in the same atomic write, and does
 * not store with the event. A write has at most one.
 */
@InternalApi
@SuppressWarnings("ArrayRecordComponent") // It is never compared.
public record Annexed(Object event, byte[] annex) {}
