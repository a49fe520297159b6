package dev.troupe.raft.leader;

import dev.troupe.raft.apply.RaftApplier;
import dev.troupe.raft.apply.Speculator;
import dev.troupe.raft.log.Entries;
import dev.troupe.raft.log.Entry;
import dev.troupe.raft.member.Member;
import dev.troupe.raft.protocol.Proposals;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** A leader's way to the log for a {@code SpeculativeMachine}: each batch is run first. */
public final class Speculation {

  /** The entry with a batch's outcomes, and its last one. */
  private record Span(long first, long last) {}

  private final Member me;
  private final Batch batch;
  private final Proposals proposals;
  private final Consumer<Entries> append;
  private final Deque<Span> uncommitted = new ArrayDeque<>();
  private boolean underWay;
  private long ranTo = -1; // the machine has run the log up to here
  private boolean unchecked = true; // the last leader may have left the state so

  public Speculation(Member me, Batch batch, Proposals proposals, Consumer<Entries> append) {
    this.me = me;
    this.batch = batch;
    this.proposals = proposals;
    this.append = append;
  }

  /** Hands waiting entries to the state machine, one batch at a time. */
  public void offerBatch() {
    if (!batch.isEmpty()) {
      offer();
    }
  }

  /** A state whose fingerprint is not in the log gets an entry of its own. */
  public void onHeartbeat() {
    if (unchecked && me.speculates()) {
      offer();
    }
  }

  /** Entries that the machine has not run, such as a new configuration, must be applied first. */
  private void offer() {
    long last = me.log().lastIndex();
    boolean fresh = ranTo != last;
    if (underWay || (fresh && me.commitIndex() < last)) {
      return;
    }
    underWay = true;
    List<Entry> entries = batch.peek(me.settings().maxAppendBytes(), me.log().lastTime());
    long time = entries.isEmpty() ? me.log().lastTime() : entries.get(0).timeMillis();
    me.tellApplier(new RaftApplier.Speculate(me.state().term(), last + 1, time, entries, fresh));
  }

  public void onSpeculated(Speculator.Speculated result) {
    if (result.term() != me.state().term()) {
      return;
    }
    underWay = false;
    if (result.firstIndex() != me.log().lastIndex() + 1) {
      abandon(); // they are run again: a configuration has their place, or the machine wants it
      return;
    }
    unchecked = result.unchecked();
    if (!result.entries().isEmpty()) {
      long end = result.firstIndex() + result.entries().size();
      batch.take(result.taken(), end - result.taken(), proposals);
      append.accept(Entries.of(result.entries()));
      uncommitted.add(new Span(result.firstIndex(), me.log().lastIndex()));
    }
    ranTo = me.log().lastIndex();
  }

  /** Only the state after a batch has a fingerprint, so no part of one is acknowledged alone. */
  public long wholeBatches(long commitIndex) {
    while (!uncommitted.isEmpty() && uncommitted.peek().last() <= commitIndex) {
      uncommitted.poll();
    }
    return uncommitted.isEmpty()
        ? commitIndex
        : Math.min(commitIndex, uncommitted.peek().first() - 1);
  }

  public boolean isUnderWay() {
    return underWay;
  }

  public void abandon() {
    ranTo = -1;
    if (me.speculates()) {
      me.tellApplier(RaftApplier.Abandon.INSTANCE);
    }
  }
}
