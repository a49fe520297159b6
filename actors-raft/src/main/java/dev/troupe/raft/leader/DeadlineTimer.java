package dev.troupe.raft.leader;

import dev.troupe.raft.member.Member;
import dev.troupe.raft.protocol.MemberProtocol.Timeout;
import java.time.Duration;

/**
 * Nothing expires by itself: this timer tells the leader to commit an entry that bears the time.
 */
public final class DeadlineTimer {

  /** Log time may run a little faster than timers do, so a long wait is taken in parts. */
  private static final long LONGEST_MILLIS = 1_000;

  private static final long TOLD_SKEW_MILLIS = 10_000;

  private final Member me;
  private long startedFor = Long.MAX_VALUE;
  private boolean skewed;

  public DeadlineTimer(Member me) {
    this.me = me;
  }

  /** Starts it for the state machine's next deadline, unless it rings before that anyway. */
  public void start() {
    long deadline = me.nextDeadline();
    if (deadline < startedFor) {
      startedFor = deadline;
      long left = Math.max(1, deadline - me.stamp());
      long wait =
          left <= LONGEST_MILLIS ? left : Math.min(left / 2, Duration.ofHours(1).toMillis());
      me.timers().startSingleTimer(Timeout.DEADLINE, Timeout.DEADLINE, Duration.ofMillis(wait));
    }
  }

  /** It has rung: true if something is due, else it is started again. */
  public boolean isDue() {
    startedFor = Long.MAX_VALUE;
    if (me.nextDeadline() <= me.stamp()) {
      return true;
    }
    start();
    return false;
  }

  /** Warns once when deadlines that clients give as a time of day have come to be off. */
  public void watchSkew() {
    long skew = me.setup().clock().wallMillis() - me.stamp();
    if (!skewed && Math.abs(skew) > TOLD_SKEW_MILLIS) {
      me.context()
          .getLog()
          .warn(
              "the wall clock of {} is {} s {} the log time of group {}, which"
                  + " approaches it by 36 s an hour",
              me.self(),
              Math.abs(skew) / 1_000,
              skew > 0 ? "ahead of" : "behind",
              me.setup().group());
      skewed = true;
    }
    skewed &= Math.abs(skew) > TOLD_SKEW_MILLIS / 2;
  }
}
