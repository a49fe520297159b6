package dev.troupe.craq.protocol;

/** All that the manager accepts. */
public interface ManagerInput {}
