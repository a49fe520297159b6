package dev.troupe.craq;

/** All that the manager accepts. */
interface ManagerInput {}
