package dev.troupe.raft.member;

import dev.troupe.raft.protocol.RaftMessage;
import dev.troupe.raft.protocol.RaftMessage.TimeReply;
import dev.troupe.raft.protocol.RaftMessage.TimeRequest;
import java.time.Duration;

/**
 * Keeps a follower's {@link LogClock} at its leader's, so that log time makes no leap when the
 * follower comes to lead. A fresh stamp in the log shows that both agree; where there is none, the
 * follower asks, and the round trip bounds the error (Cristian's algorithm).
 */
public final class ClockSync {

  private static final long TOLERANCE_MILLIS = 100;

  /** Two clocks that slew apart need so long for the tolerance. */
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  /** Of hundreds of idle groups the questions would cost more than the heartbeats. */
  private static final Duration INTERVAL_AMONG_MANY = Duration.ofMinutes(2);

  /** A member whose clock is not the group's does not answer. */
  private static final int MOST_DOUBLINGS = 9;

  private final Member me;
  private long due;
  private long number;
  private long askedAt;
  private int unanswered;

  ClockSync(Member me) {
    this.me = me;
    this.due = me.now();
  }

  /** The leader was heard, and its entries are in the log. */
  public void step(RaftMessage.AppendEntries heard) {
    // What is committed may be old: a clock that is behind would take it for the present.
    boolean fresh = heard.lastIndex() > heard.leaderCommit() && !heard.entries().isEmpty();
    if (me.stamp() - me.log().lastTime() <= TOLERANCE_MILLIS && fresh) {
      agreed();
    } else if (me.now() - due >= 0) {
      me.send(heard.from(), request());
    }
  }

  /** Another member leads, whose clock may be another. */
  public void onNewLeader() {
    unanswered = 0;
    due = me.now();
  }

  /**
   * A member that stands before it has heard a leader asks its voters. Their answer takes one round
   * trip and the election two, so the election does not wait for it.
   */
  public void beforeElection() {
    if (!me.logClock().isOfTheGroup() && me.log().lastIndex() > 0) {
      me.sendToVoters(request());
    }
  }

  private TimeRequest request() {
    number = me.setup().random().nextLong(); // no reply to an earlier life has it
    askedAt = me.now();
    long wait = me.settings().heartbeatInterval().toNanos();
    due = askedAt + (wait << Math.min(++unanswered, MOST_DOUBLINGS));
    return new TimeRequest(me.self(), me.state().term(), number);
  }

  public void onRequest(TimeRequest ask) {
    if (me.logClock().isOfTheGroup()) {
      me.send(ask.from(), new TimeReply(me.self(), me.state().term(), ask.number(), me.stamp()));
    }
  }

  public void onReply(TimeReply reply) {
    if (unanswered > 0 && reply.number() == number) {
      long roundTrip = Duration.ofNanos(me.now() - askedAt).toMillis() + 1;
      me.logClock().setBetween(reply.timeMillis(), reply.timeMillis() + roundTrip);
      if (roundTrip <= TOLERANCE_MILLIS) {
        agreed();
      }
    }
  }

  /** This clock is the group's; replies that are still under way change nothing. */
  public void agreed() {
    me.logClock().confirm();
    unanswered = 0;
    due = me.now() + (me.isOneOfMany() ? INTERVAL_AMONG_MANY : INTERVAL).toNanos();
  }
}
