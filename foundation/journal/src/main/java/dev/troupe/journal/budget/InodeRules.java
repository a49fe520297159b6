package dev.troupe.journal.budget;

/** Decides how many inodes of one file system each writer must leave free. */
final class InodeRules {

  /** The files that the journals and stores of a few nodes make when they start. */
  private static final long MIN_STEP = 32;

  /** The files that the tasks of jobs can make between two measurements. */
  private static final long MAX_STEP = 4_096;

  private InodeRules() {}

  /**
   * The account may not grow while fewer are free.
   *
   * @param makesMany whether it makes files for each item, and so must stop before other data
   */
  static long floor(Priority priority, boolean makesMany, Inodes inodes) {
    int steps =
        switch (priority) {
          case JOURNAL -> 0;
          case LOGGED -> 1;
          case DATA -> makesMany ? 3 : 2;
          case SCRATCH -> 4;
        };
    return steps * step(inodes);
  }

  /** Deletions and compactions make files too. They may go on until only so many are free. */
  static long lastFloor(Inodes inodes) {
    return step(inodes) / 2;
  }

  private static long step(Inodes inodes) {
    return Math.max(MIN_STEP, Math.min(MAX_STEP, inodes.total() / 128));
  }
}
