package dev.troupe.gfs.client;

/**
 * Decides whether the next append waits a moment for more records. Writers that each wait for their
 * record come back right after an acknowledgement. Without a wait they would split into two groups
 * that alternate, which doubles both the appends and each record's time.
 *
 * <p>Records that come at their own pace gain nothing, so after a wait in vain the next appends do
 * not wait, and twice as many after each further one.
 */
final class AppendGathering {

  static final int MAX_SKIPPED = 1_024;

  private int expected;
  private long untilNanos;
  private int skipped;
  private int toSkip;

  /**
   * An append has ended.
   *
   * @param acknowledged its records
   * @param queued records that have come meanwhile
   * @param tookNanos its time, half of which a wait may take
   * @return whether to wait
   */
  boolean begin(int acknowledged, int queued, long tookNanos, long nanos) {
    if (toSkip > 0) {
      toSkip--;
    } else if (acknowledged + queued > 1) {
      expected = acknowledged + queued;
      untilNanos = nanos + tookNanos / 2;
    }
    return expected > 0;
  }

  /** A record has come; whether the append still waits. */
  boolean waitsOn(int queued, long nanos) {
    if (expected > 0 && nanos - untilNanos > 0) {
      giveUp();
    } else if (expected > 0 && queued >= expected) {
      expected = 0;
      skipped /= 2;
    }
    return expected > 0;
  }

  /** Ends a wait as one in vain; false if there is none. */
  boolean giveUp() {
    if (expected == 0) {
      return false;
    }
    expected = 0;
    skipped = Math.min(MAX_SKIPPED, 2 * skipped + 1);
    toSkip = skipped;
    return true;
  }
}
