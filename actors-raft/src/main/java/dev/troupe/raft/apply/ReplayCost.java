package dev.troupe.raft.apply;

import java.time.Duration;

/**
 * Weighs the time that a restart would spend on the entries since the last snapshot against the
 * time of a snapshot. A few bytes of log can be minutes of work.
 */
public final class ReplayCost {

  /** Snapshots for a short replay take no more than a fifth of the member's work. */
  private static final int WORK_PER_SNAPSHOT = 4;

  private final long bearableNanos;
  private long workNanos;
  private volatile long snapshotNanos;
  private volatile boolean writing;

  public ReplayCost(Duration bearable) {
    this.bearableNanos = bearable.toNanos();
  }

  void add(long nanos) {
    workNanos += nanos;
  }

  /** True once for each stretch of work that is worth a snapshot. */
  boolean takeSnapshotRequest() {
    boolean worthIt =
        !writing && workNanos > Math.max(bearableNanos, WORK_PER_SNAPSHOT * snapshotNanos);
    if (worthIt) {
      reset();
    }
    return worthIt;
  }

  /** A snapshot holds the state as it is now. */
  void reset() {
    workNanos = 0;
  }

  /** The next one is weighed only when this one's cost is known. */
  void snapshotBegins() {
    writing = true;
  }

  /** The last snapshot took so long to write or to read. Any thread may call it. */
  void snapshotTook(long nanos) {
    snapshotNanos = nanos;
    writing = false;
  }
}
