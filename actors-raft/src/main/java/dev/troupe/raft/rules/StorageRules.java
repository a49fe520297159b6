package dev.troupe.raft.rules;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.log.RaftState;
import dev.troupe.raft.log.StorageIds;
import dev.troupe.raft.protocol.RaftMessage;
import dev.troupe.raft.protocol.RaftMessage.RequestVote;
import dev.troupe.raft.protocol.RaftMessage.VoteReply;
import java.util.Map;
import java.util.function.ToLongFunction;

/** How a storage comes to stand for a voter ({@link StorageIds}), as pure functions. */
public final class StorageRules {

  private StorageRules() {}

  /**
   * Whether a message proves that the group has a log. A blank storage that hears one has not
   * founded the group, and cannot know what its member promised on an earlier disk.
   */
  public static boolean provesLog(RaftMessage message) {
    return message instanceof RequestVote ask
        ? ask.lastLogIndex() > 0
        : !(message instanceof VoteReply);
  }

  /**
   * The next configuration on the way to taking in storages. That takes two, each committed before
   * the next: a majority with the old storage and one with the new need not meet, but both meet
   * each majority that does without this voter (thesis 4.1).
   *
   * @param waiting by voter, the storages that are up to date and unknown to the log
   */
  public static Configuration admit(RaftState state, Map<String, Long> waiting) {
    return StorageIds.with(
        state.configuration(),
        voter -> {
          long known = state.storageOf(voter);
          if (!waiting.containsKey(voter)) {
            return known;
          }
          return known == StorageIds.VACANT ? waiting.get(voter) : StorageIds.VACANT;
        });
  }

  /**
   * Other members, as the log is to hold them: voters that stay keep their storage, and a new one
   * comes with the storage that has caught up.
   */
  public static Configuration change(
      RaftState state, Configuration next, ToLongFunction<String> caughtUp) {
    return StorageIds.with(
        next,
        voter ->
            state.configuration().isVoter(voter)
                ? state.storageOf(voter)
                : caughtUp.applyAsLong(voter));
  }
}
