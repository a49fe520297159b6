package dev.troupe.shards.router;

import dev.troupe.raft.CallFailure;
import dev.troupe.shards.Shards;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Unanswered;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/**
 * A router's transactions. Jobs share one only if they need the same groups, so that none waits for
 * a group that it does not need.
 */
final class Transactions {
  /** Four groups have 15 combinations. Beyond that, batches would be too small. */
  private static final int MAX_QUEUES = 16;

  /** In place of the groups, for the queue that takes all further jobs. */
  private static final Set<String> ANY = Set.of();

  final GroupCalls calls;
  final SilentGroups silent;
  final Backups backups;
  final Acknowledged acknowledged;
  final TransactionIds ids;

  /** Runs an action at the router's next tick. */
  final Executor later;

  /** Gets the jobs that were still wanted, and their results or the obstacle. */
  final BiConsumer<List<Job>, ShardMessage> onEnd;

  private final Map<Set<String>, TransactionQueue> queues = new LinkedHashMap<>();

  Transactions(
      GroupCalls calls,
      Backups backups,
      Executor later,
      BiConsumer<List<Job>, ShardMessage> onEnd) {
    this.calls = calls;
    this.silent = new SilentGroups(calls);
    this.backups = backups;
    this.acknowledged = new Acknowledged(calls);
    this.ids = new TransactionIds(calls.groups().setup.random());
    this.later = later;
    this.onEnd = onEnd;
  }

  /** False if one of its groups is silent: the job is not taken then. */
  boolean offer(Job job) {
    Set<String> groups = groupsOf(job);
    if (isAnySilent(groups)) {
      return false;
    }
    boolean hasSpace = queues.size() < MAX_QUEUES || queues.containsKey(groups);
    queues
        .computeIfAbsent(hasSpace ? groups : ANY, any -> new TransactionQueue(this, !hasSpace))
        .add(job);
    return true;
  }

  /** True if one of the job's groups has fallen silent while it waited; it is given back then. */
  boolean givesBack(Job job) {
    boolean back = isAnySilent(groupsOf(job));
    if (back) {
      onEnd.accept(List.of(job), new Unanswered(CallFailure.NO_LEADER));
    }
    return back;
  }

  private Set<String> groupsOf(Job job) {
    Set<String> groups = new TreeSet<>();
    for (int shard : Shards.each(job.footprint.shards | job.wholeShards)) {
      groups.add(calls.groups().owner(shard));
    }
    return groups;
  }

  private boolean isAnySilent(Set<String> groups) {
    return groups.stream().anyMatch(silent::isSilent);
  }

  /** Begins all that can be begun. */
  void begin() {
    if (!queues.isEmpty()) {
      new ArrayList<>(queues.values()).forEach(TransactionQueue::begin);
      queues.values().removeIf(TransactionQueue::isIdle);
    }
  }

  void tick() {
    acknowledged.sendOverdue();
  }

  boolean isIdle() {
    return acknowledged.isEmpty();
  }
}
