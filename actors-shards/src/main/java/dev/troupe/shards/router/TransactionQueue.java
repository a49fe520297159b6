package dev.troupe.shards.router;

import dev.troupe.shards.protocol.RowKey;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Executed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The jobs that wait for a transaction over the same groups. A round of Raft costs much more than a
 * job, so those that come while a transaction is under way share the next: a group commit. They do
 * not wait for a slow transaction, unless it has their keys.
 */
final class TransactionQueue {
  /** Keeps the groups' queues of locks short. */
  private static final int MAX_UNDER_WAY = 32;

  /** Its jobs need different groups, so one may wait for a group that it does not need. */
  final boolean mixed;

  private final Transactions all;
  private final Set<TwoPhaseCommit> underWay = new LinkedHashSet<>();
  private List<Job> waiting = new ArrayList<>();

  /** Jobs gather behind it until its participants have its commit; null if there is none. */
  private TwoPhaseCommit latest;

  private long latestBegan;

  /** So many jobs need not wait for that commit: no more are likely to come. */
  private int enough;

  private boolean lastMetLock;
  private boolean changed;

  TransactionQueue(Transactions all, boolean mixed) {
    this.all = all;
    this.mixed = mixed;
  }

  void add(Job job) {
    int place = waiting.size();
    while (job.passedOver && place > 0 && waiting.get(place - 1).deadline() - job.deadline() >= 0) {
      place--;
    }
    waiting.add(place, job);
    changed = true;
  }

  void begin() {
    if (!changed || isGathering()) {
      return;
    }
    changed = false;
    waiting.removeIf(job -> job.ended || (mixed && all.givesBack(job)));
    for (List<Job> batch = nextBatch(true); !batch.isEmpty(); batch = nextBatch(true)) {
      start(batch);
    }
    List<Job> batch = nextBatch(false);
    if (!batch.isEmpty()) {
      latestBegan = all.calls.now();
      enough = Integer.MAX_VALUE;
      changed = !waiting.isEmpty();
      latest = start(batch);
    }
  }

  private boolean isGathering() {
    return latest != null && waiting.size() < enough && !all.calls.isLongAgo(latestBegan);
  }

  /**
   * A transaction that was aborted as overdue may have waited for one key of many. So each of its
   * jobs shares the next one only with those that want the same keys.
   */
  private List<Job> nextBatch(boolean ofAborted) {
    if (underWay.size() == MAX_UNDER_WAY
        || (ofAborted && waiting.stream().allMatch(job -> job.aborts == 0))) {
      return List.of();
    }
    Set<RowKey> taken = new HashSet<>();
    underWay.forEach(transaction -> taken.addAll(transaction.keys()));
    Set<RowKey> own = new HashSet<>();
    List<Job> batch = new ArrayList<>();
    List<Job> left = new ArrayList<>();
    int weight = 0;
    for (Job job : waiting) {
      Set<RowKey> keys = job.footprint.keys.keySet();
      boolean belongs =
          ofAborted ? (batch.isEmpty() ? job.aborts > 0 : overlap(own, keys)) : job.aborts == 0;
      boolean fits =
          batch.isEmpty()
              || !(job.alone || batch.get(0).alone || weight + job.weight > Job.MAX_BYTES);
      if (overlap(taken, keys)) {
        taken.addAll(keys); // so that later jobs do not pass it for ever
        left.add(job);
      } else if (belongs && fits) {
        batch.add(job);
        weight += job.weight;
        own.addAll(ofAborted ? keys : Set.of());
      } else {
        left.add(job);
      }
    }
    waiting = left;
    return batch;
  }

  private static boolean overlap(Set<RowKey> many, Set<RowKey> few) {
    return !many.isEmpty() && !Collections.disjoint(many, few);
  }

  private TwoPhaseCommit start(List<Job> batch) {
    TwoPhaseCommit transaction = new TwoPhaseCommit(all, this, batch);
    underWay.add(transaction);
    transaction.begin(lastMetLock || batch.stream().anyMatch(job -> job.contended));
    return transaction;
  }

  /** The clients that get their answers now are likely to be back before the commit is done. */
  void onOutcome(TwoPhaseCommit transaction, List<Job> batch, ShardMessage outcome) {
    underWay.remove(transaction);
    lastMetLock = transaction.hasMetLock();
    changed = true;
    if (transaction == latest) {
      boolean full =
          !waiting.isEmpty()
              && waiting.stream().mapToLong(job -> job.weight).sum() > Job.MAX_BYTES / 2;
      enough = outcome instanceof Executed && !full ? waiting.size() + batch.size() : 0;
    }
    all.onEnd.accept(batch, outcome);
  }

  /** The router has nothing more to do for it. */
  void onFinished(TwoPhaseCommit transaction) {
    if (transaction == latest) {
      latest = null;
    }
  }

  boolean isIdle() {
    return latest == null && underWay.isEmpty() && waiting.isEmpty();
  }
}
