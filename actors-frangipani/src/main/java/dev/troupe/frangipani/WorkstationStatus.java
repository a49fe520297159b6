package dev.troupe.frangipani;

/**
 * How a workstation stands.
 *
 * @param lease 0 while it has none, and for a snapshot
 * @param usable false while it mounts, or its lease is in doubt
 * @param writeBacks under this lease
 * @param lostChanges where changes are saved that could not be kept; empty if there are none
 */
public record WorkstationStatus(
    long lease,
    boolean usable,
    int locks,
    long cachedBytes,
    long dirtyBytes,
    long writeBacks,
    String lostChanges) {}
