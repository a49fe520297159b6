package dev.troupe.journal.budget;

/** The order in which writers get the last space of a file system. */
enum Priority {
  JOURNAL,
  /** State in the heap, which a Raft log and its snapshots make durable. */
  LOGGED,
  DATA,
  SCRATCH
}
