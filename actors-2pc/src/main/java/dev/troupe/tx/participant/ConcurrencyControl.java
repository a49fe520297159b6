package dev.troupe.tx.participant;

import dev.troupe.tx.Site;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxId;
import dev.troupe.tx.TxSettings;
import dev.troupe.tx.TxSetup;
import dev.troupe.tx.participant.LockTable.Claim;
import dev.troupe.tx.participant.LockTable.Exclusive;
import dev.troupe.tx.participant.LockTable.Shared;
import dev.troupe.tx.participant.LockTable.Waiting;
import dev.troupe.tx.protocol.KeyRange;
import dev.troupe.tx.protocol.TxEvent.Prepared;
import dev.troupe.tx.protocol.TxMessage.Caller;
import dev.troupe.tx.protocol.TxMessage.Lock;
import dev.troupe.tx.protocol.TxMessage.Read;
import dev.troupe.tx.protocol.TxMessage.ReadAt;
import dev.troupe.tx.protocol.TxMessage.Refused;
import dev.troupe.tx.protocol.TxMessage.Request;
import dev.troupe.tx.protocol.TxMessage.Waits;
import dev.troupe.tx.protocol.TxMessage.Write;
import dev.troupe.tx.site.Ended;
import dev.troupe.tx.site.RowPages;
import dev.troupe.tx.site.SiteLog;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.BiConsumer;

/**
 * Keeps a participant's transactions apart until they vote (§12.2). Keys are locked before they are
 * written. What is read is locked, too, or else validated when all the writes have their locks.
 */
final class ConcurrencyControl {

  /** Writers that had their locks when it came may have an earlier timestamp. */
  private record SnapshotRead(ReadAt request, Set<TxId> writers, long deadline) {}

  private final SiteLog<ParticipantState> log;
  private final TxSetup setup;
  private final Site self;
  private final boolean optimistic;
  private final boolean woundWait;
  private final LockTable locks;
  private final OldVersions versions;
  private final Map<Caller, SnapshotRead> snapshotReads = new LinkedHashMap<>();
  private final BiConsumer<TxId, Request> grant;
  private final BiConsumer<TxId, Refused> wound;
  private boolean released;

  /**
   * @param grant answers a request that may go on
   * @param wound aborts a transaction, unless it has voted
   */
  ConcurrencyControl(
      SiteLog<ParticipantState> log,
      Site self,
      BiConsumer<TxId, Request> grant,
      BiConsumer<TxId, Refused> wound) {
    this.log = log;
    this.setup = log.setup;
    this.self = self;
    this.grant = grant;
    this.wound = wound;
    this.optimistic = setup.settings().concurrency() == TxSettings.Concurrency.OPTIMISTIC;
    this.woundWait = setup.settings().deadlocks() == TxSettings.Deadlocks.WOUND_WAIT;
    this.locks = new LockTable(woundWait);
    this.versions = new OldVersions(log.state().latest(), setup.settings().oldVersionBytes());
    log.state().prepared().values().forEach(this::holdLocks);
  }

  private void holdLocks(Prepared vote) {
    locks.hold(vote.id(), Exclusive.of(vote.writes().stream().map(Write::key).toList()));
    vote.reads().forEach(range -> locks.hold(vote.id(), new Shared(range)));
  }

  void read(Read ask) {
    if (ask.forUpdate()) {
      claim(ask.id(), Exclusive.of(List.of(ask.range().from())), ask);
    } else if (optimistic) {
      grant.accept(ask.id(), ask);
    } else {
      claim(ask.id(), new Shared(ask.range()), ask);
    }
  }

  void lock(Lock ask) {
    claim(ask.id(), Exclusive.of(ask.keys()), ask);
  }

  private void claim(TxId id, Claim claim, Request request) {
    Waiting waiting = new Waiting(id, claim, request);
    if (locks.enqueue(waiting)) {
      consider(waiting);
    }
  }

  /**
   * Wound-wait: the older aborts the younger. One that has voted is spared; it waits for no lock.
   */
  private void consider(Waiting waiting) {
    SortedSet<TxId> blockers = locks.blockers(waiting);
    if (blockers.isEmpty()) {
      locks.grant(waiting);
      grant.accept(waiting.id(), waiting.request());
    } else if (woundWait) {
      blockers.tailSet(waiting.id()).forEach(younger -> wound.accept(younger, Ended.wounded(self)));
    }
  }

  /** The version of what is read at this moment. */
  long version() {
    return versions.version();
  }

  void readAt(ReadAt ask) {
    Set<TxId> writers = locks.holders(new Shared(ask.range()));
    if (writers.isEmpty()) {
      answerAt(ask);
    } else if (snapshotReads.size() < setup.settings().maxTransactions()) {
      snapshotReads.putIfAbsent(
          ask.caller(), new SnapshotRead(ask, writers, setup.after(setup.settings().timeLimit())));
    }
  }

  private void answerAt(ReadAt ask) {
    snapshotReads.remove(ask.caller());
    log.reply(
        ask.caller(),
        versions
            .at(ask.timestamp(), ask.range(), log.state().rows())
            .map(rows -> RowPages.granted(null, rows, ask.limit(), setup.settings()))
            .orElseGet(
                () ->
                    new Refused(
                        Reason.CONFLICT,
                        self.name()
                            + " no longer has the snapshot (troupe.tx.old-version-bytes)")));
  }

  /** Whether a transaction may not commit, as what it has read without locks may have changed. */
  boolean isStale(TxId id, Map<KeyRange, Long> reads) {
    return optimistic
        && reads.entrySet().stream().anyMatch(read -> isStale(id, read.getKey(), read.getValue()));
  }

  private boolean isStale(TxId id, KeyRange range, long version) {
    boolean beingWritten = !Set.of(id).containsAll(locks.holders(new Shared(range)));
    return beingWritten || versions.mayHaveChanged(range, version);
  }

  List<KeyRange> lockedAmong(Set<KeyRange> reads) {
    return optimistic ? List.of() : List.copyOf(reads);
  }

  void refuseWaiting(TxId id, Refused why) {
    locks.withdraw(id).forEach(waiting -> log.reply(waiting.request().caller(), why));
  }

  void beforeWriting(List<Write> writes, long timestamp) {
    writes.forEach(
        write -> versions.replaced(write.key(), log.state().rows().get(write.key()), timestamp));
  }

  void release(TxId id) {
    locks.release(id);
    released = true;
  }

  /** Serves those whose way has become free. */
  void wake() {
    while (released) {
      released = false;
      for (SnapshotRead read : List.copyOf(snapshotReads.values())) {
        if (read.writers().stream().noneMatch(locks::holdsAny)) {
          answerAt(read.request());
        }
      }
      for (Waiting waiting : locks.waiting()) {
        if (locks.isWaiting(waiting)) {
          consider(waiting);
        }
      }
    }
  }

  void tick() {
    snapshotReads.values().removeIf(read -> setup.isOver(read.deadline()));
    released = true;
    wake();
    if (!woundWait && !locks.waiting().isEmpty()) {
      // One edge for each request is enough: where none can go on, these lead in a circle.
      Map<TxId, List<TxId>> edges = new LinkedHashMap<>();
      locks
          .waiting()
          .forEach(
              one ->
                  edges
                      .computeIfAbsent(one.id(), id -> new ArrayList<>())
                      .addAll(locks.blockers(one).stream().limit(1).toList()));
      log.send(setup.coordinator(), new Waits(self, edges));
    }
  }
}
