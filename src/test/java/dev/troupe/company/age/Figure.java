package dev.troupe.company.age;

/** A figure of the soak of age, and how much it may grow from one third to the next. */
public enum Figure {
  /** Raft's log rises and falls by some 20 MiB. */
  HEAP("live heap, KiB", 0, 10 << 10),
  /** That log is packed into arrays of bytes, so the rest shows a smaller leak. */
  OBJECTS("  without byte[]", 0.03, 512),
  /** So few live that even one for each job stands out. */
  JOB_OBJECTS("  MapReduce's objects", 0, 100),
  THREADS("threads", 0, 8),
  OPEN_FILES("open files", 0, 8),
  INODES("inodes", 0, 50),
  /** The journals' tables rise and fall by some 15 MiB between compactions. */
  DISK("disk, KiB", 0, 12 << 10),
  STORED("  without journals", 0, 1 << 10),
  JOB("a job, ms", 0.25, 0),
  RESTART("a restart, ms", 0.25, 0);

  final String title;
  private final double part;
  private final long amount;

  Figure(String title, double part, long amount) {
    this.title = title;
    this.part = part;
    this.amount = amount;
  }

  long limitAfter(long before) {
    return before + (long) (before * part) + amount;
  }
}
