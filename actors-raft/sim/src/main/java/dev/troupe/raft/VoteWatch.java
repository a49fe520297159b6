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
    sent.entrySet().removeIf(one -> isOver(one.getValue(), state(one.getKey())));
    return sent.entrySet().stream()
        .filter(one -> !isKept(one.getValue(), state(one.getKey())))
        .map(
            one ->
                "%s has forgotten its vote for %s in term %s"
                    .formatted(one.getKey(), one.getValue().candidate(), one.getValue().term()))
        .findFirst();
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
