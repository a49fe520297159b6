package dev.troupe.raft.role;

import dev.troupe.raft.RaftStatus.RoleName;
import dev.troupe.raft.log.RaftEvent;
import dev.troupe.raft.member.Member;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.protocol.MemberProtocol.Command;
import dev.troupe.raft.protocol.RaftMessage.RequestVote;
import dev.troupe.raft.protocol.RaftMessage.VoteReply;
import dev.troupe.raft.rules.ElectionRules;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Candidate (§5.2): raises its term, votes for itself and asks the others; leads with the votes of
 * a majority, follows whoever leads already, or tries again after a fresh random timeout.
 */
final class Candidate extends Role {

  /** A set, so that a doubled message elects nobody. */
  private final SortedSet<String> votes = new TreeSet<>();

  /** Also those whose storage the log does not know. */
  private final SortedSet<String> granted = new TreeSet<>();

  Candidate(Member me) {
    this(me, false);
  }

  /**
   * @param transfer the leader has asked for it (thesis 3.10)
   */
  Candidate(Member me, boolean transfer) {
    super(me);
    long term = me.state().term() + 1;
    me.record(new RaftEvent.TermAdvanced(term)); // Figure 2, candidates: increment currentTerm
    me.record(new RaftEvent.VoteCast(term, me.self())); // vote for self
    me.flush();
    startElectionTimer(); // reset election timer
    me.announce(name(), Optional.empty());
    RequestVote ask = ElectionRules.request(me.self(), me.state(), term, false, transfer);
    me.whenDurable(() -> ask(ask)); // send RequestVote RPCs to all other servers
  }

  private void ask(RequestVote ask) {
    if (me.state().term() != ask.term()) {
      return; // overtaken while our own vote went to the disk
    }
    me.context().getSelf().tell(new VoteReply(me.self(), ask.term(), true, false));
    me.sendToVoters(ask);
  }

  @Override
  public RoleName name() {
    return RoleName.CANDIDATE;
  }

  @Override
  public Optional<String> leader() {
    return Optional.empty();
  }

  @Override
  protected Behavior<Command> onVoteReply(VoteReply reply, boolean counts) {
    boolean ours = !reply.preVote() && reply.granted() && reply.term() == me.state().term();
    if (!ours) {
      return super.onVoteReply(reply, counts);
    }
    granted.add(reply.from());
    if (counts) {
      votes.add(reply.from());
    }
    boolean wins = me.configuration().isQuorum(votes::contains) && me.founding().mayLead(granted);
    return wins ? new Leader(me) : this;
  }

  @Override
  protected Behavior<Command> onTimeout(MemberProtocol.Timeout timeout) {
    if (timeout != MemberProtocol.Timeout.ELECTION) {
      return this;
    }
    me.electionTimeouts().stoodInVain();
    return new PreCandidate(me); // a term is raised only where it can be won
  }
}
