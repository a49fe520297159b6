package dev.troupe.frangipani.petal;

/** All that a server accepts. */
public interface ServerCommand {}
