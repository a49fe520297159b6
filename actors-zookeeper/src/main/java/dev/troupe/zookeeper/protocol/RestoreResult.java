package dev.troupe.zookeeper.protocol;

/**
 * The group's answer to a piece of a backup.
 *
 * @param znodes how many were made
 * @param refusal why none was; empty if all is well
 */
public record RestoreResult(long znodes, String refusal) {}
