package dev.troupe.raft.leader;

import dev.troupe.raft.member.Lateness;
import dev.troupe.raft.member.Member;
import dev.troupe.raft.member.NodeTimer;
import dev.troupe.raft.protocol.MemberProtocol;

/** A leader's heartbeat timer, which is started anew when its ring has been handled. */
public final class HeartbeatTimer {

  private final Member me;
  private final Lateness lateness;
  private final NodeTimer timer;
  private boolean heardLastTime = true;

  public HeartbeatTimer(Member me) {
    this.me = me;
    this.lateness = new Lateness(me.settings().heartbeatInterval());
    this.timer = new NodeTimer(me, MemberProtocol.Timeout.HEARTBEAT);
  }

  public void start() {
    lateness.expect(me.now() + me.settings().heartbeatInterval().toNanos());
    // The next beat may come at once, and an excused silence needs a whole interval to end.
    if (heardLastTime && me.setup().network().remindAtBeat()) {
      timer.cancel();
    } else {
      timer.start(me.settings().heartbeatInterval());
    }
  }

  public void cancel() {
    timer.cancel();
  }

  /** Whether its ring, together with what was heard until then, tells that others are silent. */
  public boolean tellsOfSilence(boolean heard) {
    heardLastTime = heard;
    if (heard) {
      lateness.heard();
      return false;
    }
    return !lateness.excuses(me.now());
  }
}
