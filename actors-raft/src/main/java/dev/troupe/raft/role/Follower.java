package dev.troupe.raft.role;

import dev.troupe.raft.RaftStatus.RoleName;
import dev.troupe.raft.member.Lateness;
import dev.troupe.raft.member.Member;
import dev.troupe.raft.member.NodeTimer;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.protocol.MemberProtocol.Command;
import dev.troupe.raft.protocol.RaftMessage;
import dev.troupe.raft.protocol.RaftMessage.TimeoutNow;
import dev.troupe.raft.rules.ElectionRules;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Follower (§5.2): answers leaders and candidates, and asks for votes itself when it has heard from
 * neither for an election timeout.
 */
final class Follower extends Following {

  private static final int TURNS_PER_HEARTBEAT = 4;

  private long electionTimeoutNanos;
  private long lastHeard; // from the leader, or a vote given
  private long timedFrom; // what lastHeard was when the timeout was drawn
  private final Lateness lateness;
  private final NodeTimer timer;

  Follower(Member me, Optional<String> leader) {
    super(me, leader);
    this.lateness = new Lateness(me.settings().heartbeatInterval());
    this.timer = new NodeTimer(me, MemberProtocol.Timeout.SILENCE);
    this.lastHeard = me.now();
    this.timedFrom = lastHeard;
    this.electionTimeoutNanos = me.electionTimeout().toNanos();
    startTimer(electionTimeoutNanos);
    me.announce(name(), leader);
  }

  @Override
  public RoleName name() {
    return RoleName.FOLLOWER;
  }

  @Override
  protected void onLeaderHeard() {
    lastHeard = me.now();
    lateness.heard();
  }

  /** The leader hands over (thesis 3.10): stands at once, and without asking before. */
  @Override
  protected Behavior<Command> onTimeoutNow(TimeoutNow message) {
    if (message.term() != me.state().term()) {
      return this;
    }
    leave();
    return new Candidate(me, true);
  }

  /**
   * A thrifty leader leaves followers behind, which cannot win. When one of them times out first,
   * this member stands in its place, so that the election comes no later. A member that has missed
   * a whole term, or has left the group, asks for other reasons, and must not hurry an election.
   */
  @Override
  protected Behavior<Command> afterVoteReply(RaftMessage.RequestVote ask) {
    boolean cannotWin =
        ask.preVote() && ask.term() > me.state().term() && !ElectionRules.isUpToDate(me.log(), ask);
    boolean spare =
        ask.lastLogTerm() == me.log().lastTerm() && me.configuration().isVoter(ask.from());
    if (cannotWin && spare && me.setup().network().isThrifty()) {
      return standInPlaceOf(ask.from());
    }
    return this;
  }

  /**
   * All voters hear the same request, so they take turns by name, or they would split the votes.
   * This member got its last entries later than the lagging one, so its least timeout may not be
   * over yet. It waits for that, and draws a new timeout if it hears the leader meanwhile.
   */
  private Behavior<Command> standInPlaceOf(String lagging) {
    long before =
        me.configuration().allVoters().stream()
            .filter(voter -> !voter.equals(lagging) && !leader().equals(Optional.of(voter)))
            .filter(voter -> voter.compareTo(me.self()) < 0)
            .count();
    long turn = before * me.settings().heartbeatInterval().toNanos() / TURNS_PER_HEARTBEAT;
    long silence = Math.max(me.now() - lastHeard, me.settings().electionTimeoutMin().toNanos());
    timedFrom = lastHeard;
    electionTimeoutNanos = Math.min(electionTimeoutNanos, silence + turn);
    return onTimeout(MemberProtocol.Timeout.SILENCE);
  }

  @Override
  protected Behavior<Command> onTimeout(MemberProtocol.Timeout timeout) {
    if (timeout != MemberProtocol.Timeout.SILENCE) {
      return this;
    }
    if (lastHeard != timedFrom) { // one timeout for each silence: not the longest of several
      timedFrom = lastHeard;
      electionTimeoutNanos = me.electionTimeout().toNanos();
    }
    long left = electionTimeoutNanos - (me.now() - lastHeard);
    if (left > 0) {
      startTimer(Math.max(left, 1_000_000));
      return this;
    }
    if (lateness.excuses(me.now())) {
      startTimer(me.settings().heartbeatInterval().toNanos());
      return this;
    }
    leave();
    return new PreCandidate(me);
  }

  private void startTimer(long nanos) {
    lateness.expect(me.now() + nanos);
    timer.startNotEarly(Duration.ofNanos(nanos));
  }

  @Override
  protected void leave() {
    super.leave();
    timer.cancel();
  }
}
