package dev.troupe.frangipani.rescue;

/**
 * A process that syncs a folder. Its start, by the monotonic clock, tells whether a lost change can
 * be its own.
 */
public record Program(long process, long startNanos) {}
