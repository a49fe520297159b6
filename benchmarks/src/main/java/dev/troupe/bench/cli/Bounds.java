package dev.troupe.bench.cli;

/** How much may be asked for. */
final class Bounds {

  /** The longest time for anything. */
  static final int MAX_SECONDS = 3600;

  static final int MAX_RUNS = 1000;

  private Bounds() {}
}
