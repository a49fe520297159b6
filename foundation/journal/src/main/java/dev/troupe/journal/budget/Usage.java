package dev.troupe.journal.budget;

/**
 * One account's part of a file system.
 *
 * @param keptFree the bytes that its settings leave free
 */
record Usage(String system, Priority priority, long keptFree, long bytes) {}
