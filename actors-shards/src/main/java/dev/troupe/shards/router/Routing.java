package dev.troupe.shards.router;

import dev.troupe.raft.CallFailure;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.syntax.Refusals;
import dev.troupe.shards.Shards;
import dev.troupe.shards.protocol.Operation;
import dev.troupe.shards.protocol.RowKey;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Aborted;
import dev.troupe.shards.protocol.ShardMessage.Done;
import dev.troupe.shards.protocol.ShardMessage.Executed;
import dev.troupe.shards.protocol.ShardMessage.HoldsCollections;
import dev.troupe.shards.protocol.ShardMessage.KeysMissing;
import dev.troupe.shards.protocol.ShardMessage.Locked;
import dev.troupe.shards.protocol.ShardMessage.Probe;
import dev.troupe.shards.protocol.ShardMessage.Rejected;
import dev.troupe.shards.protocol.ShardMessage.ScriptsMissing;
import dev.troupe.shards.protocol.ShardMessage.TooLarge;
import dev.troupe.shards.protocol.ShardMessage.Unanswered;
import dev.troupe.shards.protocol.ShardMessage.WrongGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Chooses the way of each job, and what follows from each answer. Belongs to the router. */
final class Routing {
  private static final byte[] OF_WHOLE_STORE =
      Resp.error(
          "UNSUPPORTED in a store of several groups a command about all keys or scripts stands alone, outside MULTI and TROUPE.DO; not executed");
  private static final byte[] TOO_LARGE =
      Resp.error(
          "TOOLARGE the keys and values that travel between groups are over the limit; not executed");

  private final Groups groups;
  private final GroupCalls calls;
  private final Jobs jobs;
  private final SnapshotReads snapshots;
  private final Backups backups;
  private final Transactions transactions;
  private final LocalBatches local;
  private List<Runnable> atNextTick = new ArrayList<>();

  /** Shards that no group was found to serve. Their jobs wait, so that they hold up no others. */
  private long inTransit;

  Routing(GroupCalls calls, Jobs jobs) {
    this.groups = calls.groups();
    this.calls = calls;
    this.jobs = jobs;
    this.snapshots = new SnapshotReads(calls);
    this.backups = new Backups(calls);
    this.transactions = new Transactions(calls, backups, this::later, this::onAnswers);
    this.local = new LocalBatches(calls, this::onLocalAnswer);
  }

  /** Begins all that can be begun. */
  void advance() {
    for (Job job = jobs.next(); job != null; job = jobs.next()) {
      route(job);
    }
    local.send();
    transactions.begin();
  }

  void tick() {
    jobs.failOverdue(calls.now());
    transactions.tick();
    List<Runnable> due = atNextTick;
    atNextTick = new ArrayList<>();
    due.forEach(Runnable::run);
  }

  boolean isIdle() {
    return jobs.isIdle() && atNextTick.isEmpty() && transactions.isIdle();
  }

  private void later(Runnable action) {
    atNextTick.add(action);
  }

  private void route(Job job) {
    if (job.ended) {
      return;
    }
    if (calls.now() - job.deadline() >= 0) {
      jobs.fail(job, job.obstacle);
    } else if (job.first.command().isOfWholeStore()) {
      routeToAll(job, answer -> onAnswer(job, answer));
    } else if ((job.footprint.shards & inTransit) != 0) {
      later(() -> route(job));
    } else if (job.contended) {
      toTransaction(job);
    } else {
      routeByKeys(job, answer -> onAnswer(job, answer));
    }
  }

  private void routeByKeys(Job job, Consumer<ShardMessage> then) {
    String group = onlyGroup(job.footprint.shards);
    if (group != null) {
      local.add(group, job);
    } else if (job.footprint.writes
        || job.footprint.collections
        || !job.footprint.digests.isEmpty()) {
      toTransaction(job);
    } else {
      snapshots.read(job, then);
    }
  }

  /** Null if the shards are in several. */
  private String onlyGroup(long shards) {
    String first = groups.owner(Long.numberOfTrailingZeros(shards) % Shards.COUNT);
    for (int shard : Shards.each(shards)) {
      if (!groups.owner(shard).equals(first)) {
        return null;
      }
    }
    return first;
  }

  private void routeToAll(Job job, Consumer<ShardMessage> then) {
    KvOp op = job.op();
    if (op == KvOp.FLUSH && job.wholeShards == 0 && !job.footprint.numbered) {
      then.accept(Job.reply(Resp.OK));
    } else if (op == KvOp.FLUSH || (op == KvOp.BACKUP && backups.begins(job))) {
      if (inTransit == 0) {
        toTransaction(job);
      } else {
        later(() -> route(job));
      }
    } else if (job.footprint.numbered || op == KvOp.EXEC || op == KvOp.EXEC_QUERIES) {
      then.accept(Job.reply(OF_WHOLE_STORE));
    } else if (op == KvOp.BACKUP) {
      backups.page(job, then);
    } else if (op == KvOp.SCRIPT_FLUSH || op == KvOp.SET_KEY_EVENTS) {
      new ScriptSharing(calls, job, then).runEverywhere();
    } else {
      new AllKeysQuery(calls, job, this::later, then).ask();
    }
  }

  private void toTransaction(Job job) {
    if (!transactions.offer(job)) {
      job.obstacle = CallFailure.NO_LEADER;
      later(() -> route(job));
    }
  }

  /** One job's lock must not send all the others through a transaction. */
  private void onLocalAnswer(List<Job> batch, ShardMessage answer) {
    if (answer instanceof Locked && batch.size() > 1) {
      batch.forEach(job -> job.apart = true);
      onAnswers(batch, new Done());
    } else {
      onAnswers(batch, answer);
    }
  }

  private void onAnswers(List<Job> batch, ShardMessage answer) {
    if (!(answer instanceof Executed executed)) {
      batch.forEach(job -> onAnswer(job, answer));
      return;
    }
    List<Operation.Result> results = executed.results();
    boolean refused =
        !results.isEmpty() && Refusals.isRefusal(results.get(results.size() - 1).reply());
    int from = 0;
    for (Job job : batch) {
      int to = Math.min(from + job.operations.size(), results.size());
      job.passedOver = refused && from == to;
      onAnswer(
          job, job.passedOver ? new Done() : new Executed(results.subList(from, to), Map.of()));
      from = to;
    }
  }

  private void onAnswer(Job job, ShardMessage answer) {
    if (job.ended) {
      return;
    }
    boolean proposed = job.proposed;
    job.proposed = false;
    job.timedByGroup = false;
    if (answer instanceof Executed executed) {
      jobs.answer(job, executed.results());
    } else if (answer instanceof Unanswered unanswered) {
      onUnanswered(job, unanswered.why(), proposed);
    } else if (answer instanceof Rejected) {
      jobs.fail(job, proposed ? CallFailure.UNKNOWN_OUTCOME : CallFailure.QUERY_FAILED);
    } else if (answer instanceof TooLarge) {
      shrink(job);
    } else if (answer instanceof KeysMissing missing) {
      onKeysMissing(job, missing.keys());
    } else if (answer instanceof ScriptsMissing && !job.footprint.digests.isEmpty()) {
      new ScriptSharing(calls, job, next -> onAnswer(job, next)).seek();
    } else {
      if (answer instanceof WrongGroup wrong) {
        onWrongGroup(wrong);
      }
      job.contended |= answer instanceof Locked;
      job.footprint.collections |= answer instanceof HoldsCollections;
      job.aborts += answer instanceof Aborted ? 1 : 0;
      route(job);
    }
  }

  /**
   * A script may name other keys in each attempt. Once it is by itself in one group, it needs no
   * attempts: so its job holds up no others, and is halved from the second time on.
   */
  private void onKeysMissing(Job job, List<RowKey> keys) {
    List<RowKey> its = keys.stream().filter(key -> key.isIn(job.footprint.slots)).toList();
    if (its.isEmpty()) {
      route(job);
    } else if (job.missedKeys && job.operations.size() > 1) {
      route(jobs.halve(job));
    } else {
      its.forEach(key -> job.footprint.add(key, true));
      job.missedKeys = true;
      job.alone = true;
      route(job);
    }
  }

  private void onUnanswered(Job job, CallFailure why, boolean proposed) {
    if (why == CallFailure.TOO_LARGE) {
      shrink(job);
    } else if (proposed && !why.certainlyNotExecuted()) {
      jobs.fail(job, CallFailure.UNKNOWN_OUTCOME);
    } else if (why == CallFailure.QUERY_FAILED || why == CallFailure.BUSY) {
      jobs.fail(job, why);
    } else {
      job.obstacle = CallFailure.NO_LEADER;
      later(() -> route(job));
    }
  }

  private void shrink(Job job) {
    if (!job.alone) {
      job.alone = true;
      route(job);
    } else if (job.operations.size() > 1) {
      route(jobs.halve(job));
    } else if (job.contended) {
      job.contended = false; // without a transaction it may be larger
      later(() -> route(job));
    } else if (job.first.operation().opensSession()) {
      jobs.fail(job, CallFailure.TOO_LARGE);
    } else {
      onAnswer(job, Job.reply(TOO_LARGE));
    }
  }

  private void onWrongGroup(WrongGroup wrong) {
    groups.learn(wrong.shard(), wrong.place());
    if (!Shards.has(inTransit, wrong.shard())) {
      inTransit |= Shards.bit(wrong.shard());
      probe(wrong.shard());
    }
  }

  private void probe(int shard) {
    calls.ask(
        groups.owner(shard),
        new Probe(shard),
        answer -> {
          if (answer instanceof WrongGroup wrong) {
            groups.learn(shard, wrong.place());
          }
          if (answer instanceof Done || jobs.isIdle()) {
            inTransit &= ~Shards.bit(shard);
          } else {
            later(() -> probe(shard));
          }
        });
  }
}
