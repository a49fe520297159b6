package dev.troupe.craq.protocol;

/**
 * Names one call, in all its repeats.
 *
 * @param session drawn at the router's start
 * @param number counts the session's calls to one chain
 * @param floor the router has ended all its calls to that chain with lower numbers
 * @param wantsItem whether the answer to a write includes the item
 */
public record Caller(String node, long session, long number, long floor, boolean wantsItem) {}
