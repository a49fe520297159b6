package dev.troupe.net;

/** The times that a participant reads; handed in, so that a simulation can lie about them. */
public interface NodeClock {

  /**
   * A clock that only goes forward, in nanoseconds from an arbitrary start; for leases and waits.
   * It may be negative and may run over, so two of its values are compared by their difference.
   */
  long monotonicNanos();

  /** Time of day in milliseconds since the epoch; may jump; for what people read. */
  long wallMillis();

  /** The machine's own clocks. */
  static NodeClock system() {
    return new NodeClock() {
      @Override
      public long monotonicNanos() {
        return System.nanoTime();
      }

      @Override
      public long wallMillis() {
        return System.currentTimeMillis();
      }
    };
  }
}
