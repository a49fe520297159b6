package dev.troupe.frangipani.petal;

/** All that the manager accepts. */
public interface ManagerCommand {}
