package dev.troupe.raft.leader;

import dev.troupe.raft.member.Member;
import dev.troupe.raft.protocol.ClientMessage.Read;
import dev.troupe.raft.protocol.ClientMessage.Refusal;
import dev.troupe.raft.protocol.RaftMessage.ReadIndex;
import dev.troupe.raft.protocol.RaftMessage.ReadIndexReply;
import java.util.Optional;

/** Answers a leader's queries once a majority, or its lease, confirms that it still leads (§8). */
public final class LeaderReads {
  private final Member me;
  private final Replicator replicator;
  private final ReadRounds reads;
  private final LeadershipTransfer transfer;
  private final Runnable scheduleFlush;
  private final RoundAsking asking;
  private final Optional<Lease> lease;
  private final long firstIndex; // of the no-op of its term

  /** To be made before the leader appends its first entry. */
  public LeaderReads(
      Member me,
      Replicator replicator,
      ReadRounds reads,
      LeadershipTransfer transfer,
      Runnable scheduleFlush) {
    this.me = me;
    this.replicator = replicator;
    this.reads = reads;
    this.transfer = transfer;
    this.scheduleFlush = scheduleFlush;
    this.asking = new RoundAsking(me, replicator, reads);
    this.lease =
        me.settings().reads().lease() ? Optional.of(new Lease(me, replicator)) : Optional.empty();
    this.firstIndex = me.log().lastIndex() + 1;
  }

  public int waiting() {
    return reads.size();
  }

  public void onFlush() {
    if (reads.start()) {
      startRound();
    }
    confirmReads();
  }

  private void startRound() {
    lease.ifPresent(held -> held.onRound(reads.round()));
    asking.ask();
  }

  public void onRoundTimer() {
    asking.onTimer();
  }

  public void renewLease() {
    lease.ifPresent(
        held -> {
          reads.renew();
          held.onRound(reads.round());
        });
  }

  public void abandon() {
    asking.stop();
    reads.abandon().forEach(question -> question.refuse().run());
  }

  public void onRead(Read read) {
    long pending = (long) reads.size() + me.queriesHandedOver() + read.queries().size();
    boolean taken =
        pending <= me.settings().maxPendingReads()
            && confirm(
                new ReadRounds.Question(
                    read.queries().size(),
                    () -> me.read(read),
                    () -> refuse(read, Refusal.NOT_LEADER)));
    if (!taken) {
      refuse(read, Refusal.BUSY);
    }
  }

  /** Gives a follower the commit index that its reads must wait for (thesis 6.4). */
  public void onReadIndex(ReadIndex ask) {
    confirm(new ReadRounds.Question(1, () -> answer(ask), () -> {})); // the refused ask again
  }

  private void answer(ReadIndex ask) {
    replicator.tellCommit(ask.from());
    me.send(ask.from(), new ReadIndexReply(me.self(), ask.term(), ask.number(), me.commitIndex()));
  }

  private boolean confirm(ReadRounds.Question question) {
    if (holdsLease()) {
      question.answer().run();
      return true;
    }
    boolean taken = reads.add(question);
    if (taken) {
      scheduleFlush.run();
    }
    return taken;
  }

  private boolean holdsLease() {
    return lease.isPresent()
        && me.commitIndex() >= firstIndex
        && !transfer.hasEverBegun()
        && lease.get().holds();
  }

  public void confirmReads() {
    // Before an entry of its own term is committed a leader does not know what is (§8).
    if (me.commitIndex() >= firstIndex
        && reads.isConfirming()
        && replicator.isConfirmed(reads.confirmingRound())) {
      asking.onConfirmed();
      reads.confirmed().forEach(question -> question.answer().run());
      if (reads.start()) {
        startRound();
      }
    }
  }

  private void refuse(Read read, Refusal reason) {
    me.sendToClient(read.client(), read.refused(reason, Optional.empty(), 0));
  }
}
