package dev.troupe.shards;

import dev.troupe.raft.kv.KvOp;
import dev.troupe.shards.ShardMessage.Abort;
import dev.troupe.shards.ShardMessage.Decide;
import dev.troupe.shards.ShardMessage.Done;
import dev.troupe.shards.ShardMessage.Executed;
import dev.troupe.shards.ShardMessage.GetVote;
import dev.troupe.shards.ShardMessage.Locked;
import dev.troupe.shards.ShardMessage.Prepare;
import dev.troupe.shards.ShardMessage.Rejected;
import dev.troupe.shards.ShardMessage.Rows;
import dev.troupe.shards.ShardMessage.Scope;
import dev.troupe.shards.ShardMessage.Unanswered;
import dev.troupe.shards.ShardMessage.Work;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/**
 * Leads one transaction through its groups, as Spanner's client does (§4.2.1). It keeps nothing
 * that must survive: if its node dies, each group's {@link Resolver} ends the transaction.
 */
final class TwoPhaseCommit {
  /** A holder needs a few rounds of Raft, and each request for the lock takes one. */
  private static final int ASKED_AT_ONCE = 32;

  private final GroupCalls calls;
  private final TransactionId id;
  private final long patienceMillis;
  private final List<Job> batch;
  private final Backups backups;
  private final Acknowledged acknowledged;
  private final Executor later;
  private final BiConsumer<List<Job>, ShardMessage> onEnd;
  private final NavigableMap<String, Scope> scopes;
  private final String coordinator;
  private final boolean isBackup;
  private final Map<String, Rows> votes = new TreeMap<>();
  private final Set<String> asked = new TreeSet<>();
  private long deadline;
  private int refusals;

  /** {@code onEnd} gets the jobs that were still wanted, and their results or the obstacle. */
  TwoPhaseCommit(
      GroupCalls calls,
      TransactionId id,
      long patienceMillis,
      List<Job> batch,
      Backups backups,
      Acknowledged acknowledged,
      Executor later,
      BiConsumer<List<Job>, ShardMessage> onEnd) {
    this.calls = calls;
    this.id = id;
    this.patienceMillis = patienceMillis;
    this.batch = batch;
    this.backups = backups;
    this.acknowledged = acknowledged;
    this.later = later;
    this.onEnd = onEnd;
    Map<RowKey, Boolean> keys = new LinkedHashMap<>();
    Set<Integer> slots = new HashSet<>();
    deadline = calls.now();
    for (Job job : batch) {
      job.footprint.keys.forEach((key, value) -> keys.merge(key, value, Boolean::logicalOr));
      slots.addAll(job.footprint.slots);
      deadline += Math.max(0, job.deadline() - deadline);
    }
    // A script may read a key of which another command needs only the name.
    keys.replaceAll((key, readsValue) -> readsValue || key.isIn(slots));
    scopes = calls.groups().scopes(keys, batch.get(0).wholeShards);
    coordinator = scopes.lastKey();
    isBackup = batch.get(0).op() == KvOp.BACKUP;
  }

  /** One group after the other, in the order of their names, so that there is no deadlock. */
  void prepareNext() {
    batch.removeIf(job -> job.ended);
    String group =
        scopes.keySet().stream().filter(name -> !votes.containsKey(name)).findFirst().orElse(null);
    if (batch.isEmpty()) {
      abort(new Locked());
    } else if (group == null) {
      backUp();
    } else if (group.equals(coordinator) && !isBackup) {
      decide();
    } else {
      calls.ask(group, prepare(group), deadline, answer -> onVote(group, answer));
    }
  }

  private Prepare prepare(String group) {
    asked.add(group);
    return new Prepare(
        id,
        coordinator,
        scopes.get(group),
        patienceMillis,
        calls.groups().setup.settings().roomForRows());
  }

  private void onVote(String group, ShardMessage answer) {
    batch.forEach(job -> job.proposed = false);
    if (answer instanceof Rows yes) {
      votes.put(group, yes);
      prepareNext();
    } else if (answer instanceof Done) {
      prepareNext();
    } else if (!(answer instanceof Locked) || batch.stream().allMatch(job -> job.ended)) {
      abort(answer);
    } else if (++refusals <= ASKED_AT_ONCE) {
      askAgain(group);
    } else {
      later.execute(() -> askAgain(group));
    }
  }

  private void askAgain(String group) {
    calls.ask(
        group,
        new GetVote(id, isBackup || !group.equals(coordinator)),
        deadline,
        answer -> onVote(group, answer));
  }

  private void decide() {
    List<Operation> operations = new ArrayList<>();
    for (Job job : batch) {
      operations.addAll(job.operations);
      job.proposed = job.footprint.writes;
    }
    acknowledged.send();
    Work work = new Work(operations, batch.get(0).scriptsSought);
    calls.ask(
        coordinator, new Decide(prepare(coordinator), votes, work), deadline, this::onDecision);
  }

  private void onDecision(ShardMessage answer) {
    if (answer instanceof Executed executed) {
      commit(executed);
    } else if (isOpen(answer)) {
      onEnd.accept(batch, answer); // only the coordinator knows, and the participants will ask it
    } else {
      onVote(coordinator, answer);
    }
  }

  private static boolean isOpen(ShardMessage answer) {
    return answer instanceof Rejected
        || (answer instanceof Unanswered none && !none.why().certainlyNotExecuted());
  }

  /** Clients need not wait for the participants, whose locks keep the old values from view. */
  private void commit(Executed executed) {
    if (!executed.changes().isEmpty()) {
      calls.commit(id, executed.changes(), () -> acknowledged.add(id, coordinator), () -> {});
    }
    votes.keySet().stream()
        .filter(group -> !executed.changes().containsKey(group))
        .forEach(group -> calls.tell(group, new Abort(id)));
    onEnd.accept(batch, executed);
  }

  private void abort(ShardMessage why) {
    asked.forEach(group -> calls.tell(group, new Abort(id)));
    onEnd.accept(batch, why);
  }

  /** All shards are locked. An empty commit shows that they were until each group had its view. */
  private void backUp() {
    Decide empty = new Decide(prepare(coordinator), Map.of(), new Work(List.of(), true));
    backups.open(
        batch.get(0), scopes, then -> calls.ask(coordinator, empty, deadline, then), this::abort);
  }
}
