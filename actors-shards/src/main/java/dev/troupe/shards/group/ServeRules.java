package dev.troupe.shards.group;

import dev.troupe.shards.Shards;
import dev.troupe.shards.protocol.Footprint;
import dev.troupe.shards.protocol.Operation;
import dev.troupe.shards.protocol.Operation.Result;
import dev.troupe.shards.protocol.RowKey;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Executed;
import dev.troupe.shards.protocol.ShardMessage.HoldsCollections;
import dev.troupe.shards.protocol.ShardMessage.Locked;
import dev.troupe.shards.protocol.ShardMessage.Row;
import dev.troupe.shards.protocol.ShardMessage.Rows;
import dev.troupe.shards.protocol.ShardMessage.Scope;
import dev.troupe.shards.protocol.ShardMessage.ScriptsMissing;
import dev.troupe.shards.protocol.ShardMessage.Survey;
import dev.troupe.shards.protocol.ShardMessage.Surveyed;
import dev.troupe.shards.protocol.ShardMessage.TooLarge;
import dev.troupe.shards.protocol.ShardMessage.Work;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What a group does by itself, without a transaction. */
final class ServeRules {
  private static final int MAX_ROW_BYTES = 32 << 20;

  private ServeRules() {}

  static ShardMessage write(GroupState state, Work work, long now) {
    Footprint footprint = Footprint.of(work.operations());
    Optional<ShardMessage> refusal = refusal(state, work, footprint);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    GroupRows rows = state.rows;
    if (!footprint.numbered) {
      return executed(
          work,
          one -> Result.of(rows.keys.machine().apply(rows.nextVersion(), now, one.command())));
    }
    Workspace workspace = state.workspace(rows::read, now);
    Executed executed = executed(work, one -> workspace.run(one, rows.nextVersion()));
    Stream<RowKey> keys = Stream.concat(footprint.keys.keySet().stream(), workspace.changedKeys());
    rows.keys.publish(workspace.messages());
    rows.write(workspace.changesOf(keys.distinct()).rows());
    return executed;
  }

  static ShardMessage read(GroupState state, Work work, long now) {
    return refusal(state, work, Footprint.of(work.operations()))
        .orElseGet(
            () ->
                executed(
                    work, one -> Result.of(state.rows.keys.machine().query(one.command(), now))));
  }

  private static Optional<ShardMessage> refusal(GroupState state, Work work, Footprint footprint) {
    if (state.lacksScripts(work, footprint)) {
      return Optional.of(new ScriptsMissing());
    }
    // A script cannot be taken back here, so no key that it might use may be locked.
    return state
        .refusal(footprint.keys.keySet(), footprint.shards)
        .or(
            () ->
                state.locks.coversAnyIn(footprint.slots)
                    ? Optional.of(new Locked())
                    : Optional.empty());
  }

  private static Executed executed(Work work, Function<Operation, Result> runner) {
    return new Executed(Workspace.run(work.operations(), runner), Map.of());
  }

  static ShardMessage readRows(GroupState state, Scope scope, long now) {
    return state
        .refusal(scope.keys(), LockQueue.shardsOf(scope))
        .orElseGet(() -> rows(state, scope, MAX_ROW_BYTES, now));
  }

  static ShardMessage rows(GroupState state, Scope scope, int space, long now) {
    List<Row> rows = state.rows.read(scope);
    if (rows.subList(0, scope.values().size()).stream()
        .anyMatch(row -> row.row().collection() != null)) {
      return new HoldsCollections();
    }
    return ShardMessage.bytesOf(rows) > space ? new TooLarge() : new Rows(rows, now);
  }

  /** Any thread may get the answer. */
  static Supplier<ShardMessage> survey(GroupState state, Survey survey, long now) {
    long shards = survey.shards() & state.shards.whole();
    Supplier<byte[]> reply =
        state.rows.keys.survey(
            survey.command(), slot -> Shards.has(shards, Shards.ofSlot(slot)), now);
    long version = state.rows.version();
    long oldestLock =
        state.locks.all().stream().mapToLong(LockQueue.Lock::version).min().orElse(Long.MAX_VALUE);
    return () -> new Surveyed(reply.get(), shards, version, oldestLock);
  }
}
