package dev.troupe.shards.router;

import dev.troupe.raft.kv.KvOp;
import dev.troupe.shards.TransactionId;
import dev.troupe.shards.protocol.Operation;
import dev.troupe.shards.protocol.RowKey;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Abort;
import dev.troupe.shards.protocol.ShardMessage.Aborted;
import dev.troupe.shards.protocol.ShardMessage.Decide;
import dev.troupe.shards.protocol.ShardMessage.Done;
import dev.troupe.shards.protocol.ShardMessage.Executed;
import dev.troupe.shards.protocol.ShardMessage.GetVote;
import dev.troupe.shards.protocol.ShardMessage.Locked;
import dev.troupe.shards.protocol.ShardMessage.Prepare;
import dev.troupe.shards.protocol.ShardMessage.Rejected;
import dev.troupe.shards.protocol.ShardMessage.Rows;
import dev.troupe.shards.protocol.ShardMessage.Scope;
import dev.troupe.shards.protocol.ShardMessage.Trial;
import dev.troupe.shards.protocol.ShardMessage.Tried;
import dev.troupe.shards.protocol.ShardMessage.Unanswered;
import dev.troupe.shards.protocol.ShardMessage.Work;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Leads one transaction through its groups, as Spanner's client does (§4.2.1). It keeps nothing
 * that must survive: if its node dies, each group's {@link Resolver} ends the transaction.
 */
final class TwoPhaseCommit {
  /** A leader may answer at once, and a holder needs a few rounds of Raft. */
  private static final int ASKED_AT_ONCE = 32;

  /** A transaction that is slower than the groups' timeout would be aborted again and again. */
  private static final int MAX_DOUBLINGS = 4;

  /** Of the rows of all participants. With a reply they must stay below the codec's 64 MiB. */
  private static final int LARGE_SPACE = 24 << 20;

  private final Transactions all;
  private final TransactionQueue queue;
  private final GroupCalls calls;
  private final TransactionId id;
  private final long timeoutMillis;
  private final List<Job> batch;
  private final Map<RowKey, Boolean> keys = new LinkedHashMap<>();
  private final NavigableMap<String, Scope> scopes;
  private final String coordinator;
  private final boolean isBackup;
  private final Map<String, Rows> votes = new TreeMap<>();

  /** Null unless collections are involved. */
  private final Delegation delegation;

  private final Map<String, List<byte[]>> tried = new TreeMap<>();
  private final Set<String> asked = new TreeSet<>();
  private long deadline;
  private int refusals;
  private int awaited;
  private boolean ended;

  TwoPhaseCommit(Transactions all, TransactionQueue queue, List<Job> batch) {
    this.all = all;
    this.queue = queue;
    this.calls = all.calls;
    this.id = all.ids.next();
    this.batch = batch;
    Set<Integer> slots = new HashSet<>();
    int aborts = 0;
    deadline = calls.now();
    for (Job job : batch) {
      job.footprint.keys.forEach((key, value) -> keys.merge(key, value, Boolean::logicalOr));
      slots.addAll(job.footprint.slots);
      aborts = Math.max(aborts, job.aborts);
      deadline += Math.max(0, job.deadline() - deadline);
    }
    // A script may read a key of which another command needs only the name.
    keys.replaceAll((key, readsValue) -> readsValue || key.isIn(slots));
    scopes = calls.groups().scopes(keys, batch.get(0).wholeShards);
    coordinator = scopes.lastKey();
    delegation =
        batch.stream().anyMatch(job -> job.footprint.collections)
            ? new Delegation(operations(), scopes, slots)
            : null;
    if (delegation != null) {
      scopes.replaceAll((group, scope) -> delegation.narrow(scope));
    }
    isBackup = batch.get(0).op() == KvOp.BACKUP;
    long forSize = 1 + batch.get(0).weight / (2L * Job.MAX_BYTES);
    timeoutMillis =
        forSize
            * (calls.groups().setup.settings().resolveAfter().toMillis()
                << Math.min(aborts, MAX_DOUBLINGS));
  }

  private List<Operation> operations() {
    return batch.stream().flatMap(job -> job.operations.stream()).toList();
  }

  Set<RowKey> keys() {
    return keys.keySet();
  }

  boolean hasMetLock() {
    return refusals > 0;
  }

  /** Asks all participants at once, unless a lock is likely to be in the way. */
  void begin(boolean contended) {
    Set<String> participants = scopes.headMap(coordinator).keySet();
    if (contended || participants.isEmpty()) {
      prepareNext();
      return;
    }
    awaited = participants.size();
    participants.forEach(group -> askToPrepare(group, vote -> onFirstVote(group, vote)));
  }

  /**
   * A transaction may wait only while it has no place in a group with a later name, so none waits
   * in a circle. Any other gives up, and its jobs begin again as contended ones. It cannot just
   * leave the later groups, as that Abort might arrive after its next Prepare.
   */
  private void onFirstVote(String group, ShardMessage answer) {
    String last = scopes.lowerKey(coordinator);
    if (ended) {
      return;
    } else if (answer instanceof Rows yes) {
      votes.put(group, yes);
    } else if (!(answer instanceof Locked) || !group.equals(last)) {
      abort(answer);
      return;
    }
    if (--awaited == 0) {
      onVote(last, votes.containsKey(last) ? new Done() : new Locked());
    }
  }

  private void ask(String group, ShardMessage request, Consumer<ShardMessage> then) {
    all.silent.ask(group, request, deadline, then);
  }

  /** Jobs that may not need this group wait for it only until the other groups would abort. */
  private void askToPrepare(String group, Consumer<ShardMessage> onVote) {
    ShardMessage request =
        delegation == null ? prepare(group) : new Trial(prepare(group), delegation.trials(group));
    Consumer<ShardMessage> then = answer -> onVote.accept(voteIn(group, answer));
    long overdue = calls.now() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    if (!queue.mixed || batch.size() == 1 || overdue - deadline >= 0) {
      ask(group, request, then);
      return;
    }
    all.silent.ask(
        group,
        request,
        overdue,
        answer -> {
          boolean late = answer instanceof Unanswered && calls.now() - overdue >= 0;
          then.accept(late ? new Aborted() : answer);
        });
  }

  private ShardMessage voteIn(String group, ShardMessage answer) {
    if (answer instanceof Tried trial) {
      tried.put(group, trial.replies());
      return trial.vote();
    }
    return answer;
  }

  /** One group after the other, in the order of their names. */
  private void prepareNext() {
    boolean shrunk = batch.removeIf(job -> job.ended);
    String group =
        scopes.keySet().stream().filter(name -> !votes.containsKey(name)).findFirst().orElse(null);
    if (batch.isEmpty()) {
      abort(new Locked());
    } else if (shrunk && delegation != null) {
      abort(new Done()); // the trials count on the jobs that are gone
    } else if (group == null && isBackup) {
      backUp();
    } else if (group == null || (group.equals(coordinator) && !coordinatorVotes())) {
      decide();
    } else {
      askToPrepare(group, answer -> onVote(group, answer));
    }
  }

  private boolean coordinatorVotes() {
    return isBackup || (delegation != null && !delegation.trials(coordinator).isEmpty());
  }

  private Prepare prepare(String group) {
    asked.add(group);
    return new Prepare(id, coordinator, scopes.get(group), timeoutMillis, space());
  }

  /** Jobs that can be divided are, before large values travel for them. */
  private int space() {
    int usual = calls.groups().setup.settings().spaceForRows();
    Job job = batch.get(0);
    boolean indivisible =
        batch.size() == 1 && job.operations.size() == 1 && (job.alone || job.weight > usual);
    return indivisible && job.first.call().mayBeLarge()
        ? Math.max(usual, LARGE_SPACE / Math.max(1, scopes.size() - 1))
        : usual;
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
      all.later.execute(() -> askAgain(group));
    }
  }

  /**
   * The group may keep its answer until the locks are free, so it does not count as silent. The
   * jobs' time ends before the request's, and they fail as BUSY.
   */
  private void askAgain(String group) {
    GetVote get = new GetVote(id, delegation == null && (isBackup || !group.equals(coordinator)));
    long margin = calls.groups().setup.settings().slowAfter().toNanos();
    calls.ask(group, get, deadline + margin, answer -> onVote(group, answer));
  }

  private void decide() {
    batch.forEach(job -> job.proposed = job.footprint.writes);
    votes.remove(coordinator);
    all.acknowledged.send(coordinator);
    Decide plain =
        new Decide(prepare(coordinator), votes, new Work(operations(), batch.get(0).scriptsSought));
    ask(
        coordinator,
        delegation == null ? plain : delegation.decision(plain, tried),
        this::onDecision);
  }

  private void onDecision(ShardMessage answer) {
    if (answer instanceof Executed executed) {
      commit(executed);
    } else if (isOpen(answer)) {
      finish(answer); // only the coordinator knows, and the participants will ask it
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
    Runnable finished = () -> queue.onFinished(this);
    Runnable acknowledged =
        () -> {
          all.acknowledged.add(id, coordinator);
          finished.run();
        };
    calls.commit(
        id, executed.changes(), executed.changes().isEmpty() ? finished : acknowledged, finished);
    votes.keySet().stream()
        .filter(group -> !executed.changes().containsKey(group))
        .forEach(group -> calls.tell(group, new Abort(id)));
    end(executed);
  }

  private void abort(ShardMessage why) {
    asked.forEach(group -> calls.tell(group, new Abort(id)));
    finish(why);
  }

  private void finish(ShardMessage why) {
    end(why);
    queue.onFinished(this);
  }

  private void end(ShardMessage outcome) {
    ended = true;
    all.ids.end(id);
    queue.onOutcome(this, batch, outcome);
  }

  /** All shards are locked. An empty commit shows that they were until each group had its view. */
  private void backUp() {
    Decide empty = new Decide(prepare(coordinator), Map.of(), new Work(List.of(), true));
    all.backups.open(batch.get(0), scopes, then -> ask(coordinator, empty, then), this::abort);
  }
}
