package dev.troupe.raft;

import dev.troupe.raft.log.RaftState;
import dev.troupe.raft.protocol.RaftMessage;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Holds each member to the last vote that it has sent: votedFor is on disk before the answer leaves
 * (Figure 2). A forgotten vote makes two leaders only if a second candidate comes in time.
 */
final class VoteWatch {

  private record Vote(long term, String candidate, long storage) {}

  private final RaftProperties properties;
  private final Map<String, Vote> sent = new TreeMap<>();

  VoteWatch(RaftProperties properties) {
    this.properties = properties;
  }

  void onSent(String member, String to, Object message) {
    Object plain = message instanceof RaftMessage signed ? signed.plain() : message;
    if (plain instanceof RaftMessage.VoteReply reply && reply.granted() && !reply.preVote()) {
      sent.put(member, new Vote(reply.term(), to, state(member).storage()));
    }
  }

  Optional<String> violation() {
    for (var votes = sent.entrySet().iterator(); votes.hasNext(); ) {
      Map.Entry<String, Vote> one = votes.next();
      Vote vote = one.getValue();
      RaftState state = state(one.getKey());
      if (isOver(vote, state)) {
        votes.remove();
      } else if (!isKept(vote, state)) {
        return Optional.of(
            "%s has forgotten its vote for %s in term %s"
                .formatted(one.getKey(), vote.candidate(), vote.term()));
      }
    }
    return Optional.empty();
  }

  /** A member with a new disk counts as another voter. */
  private static boolean isOver(Vote vote, RaftState state) {
    return state.isBlank() || state.storage() != vote.storage();
  }

  private static boolean isKept(Vote vote, RaftState state) {
    return state.term() > vote.term()
        || (state.term() == vote.term() && state.votedFor().equals(Optional.of(vote.candidate())));
  }

  private RaftState state(String member) {
    return properties.states().get(member);
  }
}
