package dev.troupe.aurora.session;

/**
 * What a node's engines have done since its start.
 *
 * @param statements calls that they have answered, also with an error
 * @param errors calls that have failed
 * @param commits write transactions that have become durable
 * @param waitingToWrite sessions that wait for their turn at this moment
 */
public record SqlCounters(long statements, long errors, long commits, int waitingToWrite) {}
