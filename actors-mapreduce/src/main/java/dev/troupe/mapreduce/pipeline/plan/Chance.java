package dev.troupe.mapreduce.pipeline.plan;

/** How far a function's results follow from something other than its rows. */
public enum Chance {
  NONE,

  /**
   * It draws from a captured generator, or asks for the day. A repeat of its task does the same.
   */
  REPEATABLE,

  /** It draws without a seed, or reads the clock. */
  UNREPEATABLE
}
