package dev.troupe.frangipani.rescue;

import org.apache.pekko.annotation.InternalApi;

/**
 * A process that syncs a folder. Its start, by the monotonic clock, tells whether a lost change can
 * be its own.
 */
@InternalApi
public record Program(long process, long startNanos) {}
