package dev.troupe.shards.group;

import dev.troupe.shards.InDoubt;
import dev.troupe.shards.TransactionId;
import dev.troupe.shards.group.LockQueue.Lock;
import dev.troupe.shards.protocol.Footprint;
import dev.troupe.shards.protocol.Operation.Result;
import dev.troupe.shards.protocol.RowKey;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Aborted;
import dev.troupe.shards.protocol.ShardMessage.Changes;
import dev.troupe.shards.protocol.ShardMessage.Committed;
import dev.troupe.shards.protocol.ShardMessage.Decide;
import dev.troupe.shards.protocol.ShardMessage.Done;
import dev.troupe.shards.protocol.ShardMessage.Effect;
import dev.troupe.shards.protocol.ShardMessage.Executed;
import dev.troupe.shards.protocol.ShardMessage.GetVote;
import dev.troupe.shards.protocol.ShardMessage.KeysMissing;
import dev.troupe.shards.protocol.ShardMessage.Locked;
import dev.troupe.shards.protocol.ShardMessage.Prepare;
import dev.troupe.shards.protocol.ShardMessage.Row;
import dev.troupe.shards.protocol.ShardMessage.ScriptsMissing;
import dev.troupe.shards.protocol.ShardMessage.TooLarge;
import dev.troupe.shards.protocol.ShardMessage.Unfinished;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Two-phase commit with presumed abort, as a group applies it. One of a transaction's groups is its
 * coordinator, and needs no prepare of its own (Spanner, §4.2.1). Unlike there, the writes are
 * computed from the votes, so the decision holds them until all participants have them.
 */
final class CommitRules {
  private static final int KEY_OVERHEAD = 8;

  private CommitRules() {}

  // ---- participant

  static ShardMessage prepare(GroupState state, Prepare ask, long now) {
    return lock(state, ask, now)
        .orElseGet(() -> ServeRules.rows(state, ask.scope(), ask.room(), now));
  }

  static ShardMessage vote(GroupState state, GetVote ask, long now) {
    if (!state.locks.has(ask.id())) {
      return new Aborted();
    } else if (!state.locks.isGranted(ask.id())) {
      return new Locked();
    }
    Prepare queued = state.locks.request(ask.id());
    return ask.withRows() ? ServeRules.rows(state, queued.scope(), queued.room(), now) : new Done();
  }

  /** Empty if the transaction has its locks. */
  static Optional<ShardMessage> lock(GroupState state, Prepare ask, long now) {
    if (!state.locks.has(ask.id())) {
      Optional<ShardMessage> elsewhere = state.shards.refusal(LockQueue.shardsOf(ask.scope()));
      if (elsewhere.isPresent()) {
        return elsewhere;
      }
      state.locks.add(new Lock(ask, now, state.rows.nextVersion()));
    }
    return state.locks.isGranted(ask.id()) ? Optional.empty() : Optional.of(new Locked());
  }

  /** A transaction that the group does not know was committed before. */
  static ShardMessage commit(GroupState state, TransactionId id, Changes changes) {
    Optional<Lock> held = state.locks.release(id);
    TrialRules.end(state, id, changes.commands());
    held.ifPresent(lock -> state.rows.apply(changes, lock.request().scope().wholeShards()));
    return new Done();
  }

  static ShardMessage abort(GroupState state, TransactionId id) {
    state.locks.release(id);
    TrialRules.end(state, id, List.of());
    return new Done();
  }

  // ---- coordinator

  static ShardMessage decide(GroupState state, Decide ask, List<Effect> effects, long now) {
    TransactionId id = ask.own().id();
    if (id.number() <= state.aborted.getOrDefault(id.router(), 0L)) {
      return new Aborted();
    }
    if (state.lacksScripts(ask.work(), Footprint.of(ask.work().operations()))) {
      return new ScriptsMissing();
    }
    return lock(state, ask.own(), now).orElseGet(() -> execute(state, ask, effects, now));
  }

  private static ShardMessage execute(
      GroupState state, Decide ask, List<Effect> effects, long now) {
    Prepare own = ask.own();
    DecisionRows read = new DecisionRows(state, ask);
    Workspace workspace = state.workspace(read::get, now);
    Map<String, List<byte[]>> commands = new TreeMap<>();
    Deque<Effect> left = new ArrayDeque<>(effects);
    List<Result> results =
        Workspace.run(
            ask.work().operations(),
            one -> workspace.run(one, state.rows.nextVersion()),
            index -> takeEffects(index, workspace.hasExecutedLast(), left, commands));
    List<RowKey> missing = read.missing();
    if (!missing.isEmpty()) {
      long bytes = missing.stream().mapToLong(key -> key.bytes().length + KEY_OVERHEAD).sum();
      return bytes > own.room() ? new TooLarge() : new KeysMissing(missing);
    }

    Map<String, Changes> changes = new TreeMap<>();
    ask.votes()
        .forEach(
            (group, vote) ->
                changes.put(group, workspace.changesOf(vote.rows().stream().map(Row::key))));
    changes.replaceAll((group, its) -> its.with(commands.getOrDefault(group, List.of())));
    // To a participant that has only read, commit and abort are the same.
    changes.values().removeIf(Changes::isEmpty);
    if (changes.values().stream().anyMatch(its -> its.bytes() > own.room())) {
      return new TooLarge();
    }
    state.rows.keys.publish(workspace.messages());
    commit(
        state,
        own.id(),
        workspace.changesOf(read.own()).with(commands.getOrDefault(state.group, List.of())));
    if (!changes.isEmpty()) {
      state.committed.put(own.id(), new Committed(changes, now, now + own.patienceMillis()));
    }
    return new Executed(results, changes);
  }

  /** False if the later trials have counted on effects that this operation does not have. */
  private static boolean takeEffects(
      int operation, boolean executed, Deque<Effect> left, Map<String, List<byte[]>> commands) {
    while (!left.isEmpty() && left.element().operation() == operation) {
      if (!executed) {
        return false;
      }
      Effect effect = left.remove();
      commands.computeIfAbsent(effect.group(), any -> new ArrayList<>()).add(effect.command());
    }
    return true;
  }

  static ShardMessage inquire(GroupState state, TransactionId id) {
    if (state.committed.containsKey(id)) {
      return state.committed.get(id);
    }
    state.aborted.merge(id.router(), id.number(), Math::max);
    return new Aborted();
  }

  static Unfinished unfinished(GroupState state, long dueBy) {
    List<InDoubt> all = new ArrayList<>();
    for (Lock lock : state.locks.all()) {
      Prepare request = lock.request();
      if (lock.isOverdue(dueBy)) {
        all.add(
            new InDoubt(
                request.id(),
                state.group,
                false,
                lock.sinceMillis(),
                List.of(request.coordinator())));
      }
    }
    state.committed.forEach(
        (id, decision) -> {
          if (decision.dueMillis() <= dueBy) {
            all.add(
                new InDoubt(
                    id,
                    state.group,
                    true,
                    decision.sinceMillis(),
                    List.copyOf(decision.changes().keySet())));
          }
        });
    return new Unfinished(all);
  }
}
