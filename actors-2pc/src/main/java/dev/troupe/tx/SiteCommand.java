package dev.troupe.tx;

/**
 * What the actor of a coordinator or participant accepts. It is reached through the network alone.
 */
public interface SiteCommand {}
