package dev.troupe.raft.protocol;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.raft.log.Entries;
import dev.troupe.raft.log.Entry;
import dev.troupe.raft.log.SnapshotMeta;
import java.util.List;

/** What members of a group say to each other (Figures 2 and 13). */
public sealed interface RaftMessage extends MemberProtocol.Command, KryoMessage {

  /** The member that sent it. */
  String from();

  /** Its term; of a pre-vote request, the term that it would stand in. */
  long term();

  /** A vote or an acknowledgement: it counts only from the storage that the log knows. */
  default boolean isCounted() {
    return this instanceof AppendAccepted
        || this instanceof AppendRejected
        || this instanceof SnapshotReply
        || this instanceof VoteReply;
  }

  /** The message without the ids of its group and its storage. */
  default RaftMessage plain() {
    return this;
  }

  /** Any message of a member that knows its group's id ({@code GroupIdRules}). */
  record OfGroup(long id, RaftMessage message) implements RaftMessage {
    @Override
    public String from() {
      return message.from();
    }

    @Override
    public long term() {
      return message.term();
    }

    @Override
    public RaftMessage plain() {
      return message.plain();
    }
  }

  /**
   * A member with a log says nothing but its group's id, or that it knows none.
   *
   * @param answers false if it asks for the receiver's, should that differ
   */
  record GroupIs(String from, boolean answers) implements RaftMessage {
    @Override
    public long term() {
      return 0;
    }
  }

  /** A counted reply of a storage other than its member's {@code StorageIds.ORIGINAL}. */
  record FromStorage(long storage, RaftMessage reply) implements RaftMessage {
    @Override
    public String from() {
      return reply.from();
    }

    @Override
    public long term() {
      return reply.term();
    }

    @Override
    public RaftMessage plain() {
      return reply;
    }
  }

  /** A member asks for the group's log time ({@code ClockSync}). */
  record TimeRequest(String from, long term, long number) implements RaftMessage {}

  /** The sender's log time when it got the request of this number. */
  record TimeReply(String from, long term, long number, long timeMillis) implements RaftMessage {}

  /**
   * RequestVote RPC (Figure 2).
   *
   * @param preVote a question only: nobody's term or vote changes by it (thesis 9.6)
   * @param transfer the leader itself has asked for this election (thesis 3.10), so that having
   *     heard of it is no reason to refuse
   */
  record RequestVote(
      String from,
      long term,
      long lastLogIndex,
      long lastLogTerm,
      boolean preVote,
      boolean transfer)
      implements RaftMessage {}

  /**
   * A follower that has queries asks how far its state must be to answer them (thesis 6.4).
   *
   * @param number counts the follower's questions
   */
  record ReadIndex(String from, long term, long number) implements RaftMessage {}

  /**
   * The leader still led after it was asked.
   *
   * @param index its commitIndex
   */
  record ReadIndexReply(String from, long term, long number, long index) implements RaftMessage {}

  /**
   * A follower has diverged ({@code Divergence}), and asks for a snapshot.
   *
   * @param index the least that the snapshot must cover
   * @param unreadable it could not restore its last snapshot
   */
  record SnapshotNeeded(String from, long term, long index, boolean unreadable)
      implements RaftMessage {}

  /** A follower is about to stop ({@code FinalSnapshot}). */
  record Leaving(String from, long term) implements RaftMessage {}

  /** The leader hands over: the receiver has all of its log and stands at once (thesis 3.10). */
  record TimeoutNow(String from, long term) implements RaftMessage {}

  /**
   * The answer to RequestVote.
   *
   * @param term the voter's term; of a granted pre-vote, the term asked about
   */
  record VoteReply(String from, long term, boolean granted, boolean preVote)
      implements RaftMessage {}

  /**
   * AppendEntries RPC (Figure 2).
   *
   * @param round counts the leader's rounds of confirmation; the reply carries it back (§8)
   */
  record AppendEntries(
      String from,
      long term,
      long prevLogIndex,
      long prevLogTerm,
      Entries entries,
      long leaderCommit,
      long round)
      implements RaftMessage {

    public AppendEntries(
        String from,
        long term,
        long prevLogIndex,
        long prevLogTerm,
        List<Entry> entries,
        long leaderCommit,
        long round) {
      this(from, term, prevLogIndex, prevLogTerm, Entries.of(entries), leaderCommit, round);
    }

    public long lastIndex() {
      return prevLogIndex + entries.size();
    }
  }

  /**
   * The follower's log agrees with the leader's up to {@code matchIndex}, and is on disk so far.
   *
   * @param round of the AppendEntries that this answers
   */
  record AppendAccepted(String from, long term, long matchIndex, long round)
      implements RaftMessage {}

  /**
   * The entry at {@code prevLogIndex} is missing or of another term (§5.3, fast backup).
   *
   * @param prevLogIndex of the AppendEntries that this answers
   * @param conflictTerm XTerm: the term of the follower's entry there, 0 if its log is shorter
   * @param conflictIndex XIndex: its first index of that term, or the index after its last entry
   */
  record AppendRejected(
      String from, long term, long prevLogIndex, long conflictTerm, long conflictIndex, long round)
      implements RaftMessage {}

  /** InstallSnapshot RPC (Figure 13): one chunk. */
  record InstallSnapshot(
      String from, long term, SnapshotMeta snapshot, long offset, byte[] data, long round)
      implements RaftMessage {

    public boolean done() {
      return offset + data.length == snapshot.size();
    }
  }

  /**
   * How much of a snapshot the follower has.
   *
   * @param index the snapshot's last included index
   * @param nextOffset the first byte it lacks
   * @param installed the snapshot stands in for its log, on disk
   */
  record SnapshotReply(
      String from, long term, long index, long nextOffset, boolean installed, long round)
      implements RaftMessage {}
}
