package dev.troupe.shards.group;

import dev.troupe.raft.kv.Databases;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvRow;
import dev.troupe.raft.kv.KvScratch;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.events.FeedEvent;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.shards.Wire;
import dev.troupe.shards.group.SessionRules.Session;
import dev.troupe.shards.group.SessionRules.Step;
import dev.troupe.shards.protocol.Operation;
import dev.troupe.shards.protocol.Operation.InSession;
import dev.troupe.shards.protocol.Operation.Result;
import dev.troupe.shards.protocol.RowKey;
import dev.troupe.shards.protocol.ShardMessage.Changes;
import dev.troupe.shards.protocol.ShardMessage.Row;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** A transaction's private copy of its rows. Operations run on it one after the other. */
public final class Workspace {
  private static final int REPLY_BYTES = 4 << 20;

  private static final byte[] TOO_LARGE =
      Resp.error("ERR executed, but a store of several groups has no reply over 48 MiB");

  private final KvScratch scratch;
  private final Function<RowKey, KvRow> stored;
  private final long timeMillis;
  private final Map<RowKey, KvRow> changed = new LinkedHashMap<>();
  private boolean flushed;
  private int spared;
  private boolean executed;
  private final List<FeedEvent> messages = new ArrayList<>();

  public Workspace(KvScratch scratch, Function<RowKey, KvRow> stored, long timeMillis) {
    this.scratch = scratch;
    this.stored = stored;
    this.timeMillis = timeMillis;
  }

  /** Runs the first operations, until their replies are large. */
  public static List<Result> run(List<Operation> operations, Function<Operation, Result> runner) {
    return run(operations, runner, index -> true);
  }

  /** {@code goesOn} is asked after each operation, with its index. */
  static List<Result> run(
      List<Operation> operations, Function<Operation, Result> runner, IntPredicate goesOn) {
    List<Result> results = new ArrayList<>(operations.size());
    long bytes = 0;
    for (int i = 0; i < operations.size() && bytes < REPLY_BYTES; i++) {
      Result result = runner.apply(operations.get(i));
      boolean fits =
          result.reply().length <= Wire.LARGEST_REPLY
              || Revision.MEASURED_LIMITS.isIn(operations.get(i).command()[1]);
      results.add(!fits ? Result.of(TOO_LARGE) : result);
      bytes += results.get(i).reply().length;
      if (!goesOn.test(i)) {
        break;
      }
    }
    return results;
  }

  /** The seed is above 0, and decides the chance of a script. */
  public Result run(Operation operation, long seed) {
    executed = false;
    InSession ask = operation.session();
    if (ask == null) {
      return Result.of(execute(operation.command(), seed));
    }
    byte[] row = current(ask.name()).value();
    Session known = row == null ? null : Wire.read(Session.class, row);
    Step step =
        operation.opensSession()
            ? SessionRules.open(known, ask)
            : SessionRules.execute(known, ask, () -> execute(operation.command(), seed));
    if (step.session() != null) {
      changed.put(
          ask.name(),
          new KvRow(Wire.bytes(step.session()), timeMillis + ask.timeoutMillis(), KvRow.CHANGED));
    }
    return step.result();
  }

  private byte[] execute(byte[] command, long seed) {
    KvOp op = command.length == 0 ? null : KvCommand.op(command);
    if (op == KvOp.FLUSH) {
      flushed = true;
      spared = Databases.flushedBy(command) < 0 ? 0 : ~(1 << Databases.flushedBy(command));
      return Resp.OK;
    }
    // Changes have no version yet. They are those of other clients, so a WATCH may come before
    // them.
    Function<RowKey, KvRow> rows = op == KvOp.WATCH ? stored : this::current;
    byte[] reply =
        scratch.run(
            command,
            seed,
            timeMillis,
            key -> rows.apply(RowKey.of(key)),
            op == KvOp.WATCH
                ? (key, expired) -> {}
                : (key, row) -> changed.put(RowKey.of(key), row));
    messages.addAll(scratch.messages());
    executed =
        op != KvOp.EXEC
            || !(Resp.isNull(reply) || (Revision.ATTEMPTS.isIn(command[1]) && reply[0] == '-'));
    return reply;
  }

  /** False if the last operation was a session's repeat or undone, or a watched key had changed. */
  boolean hasExecutedLast() {
    return executed;
  }

  /** The messages that the operations have published. */
  List<FeedEvent> messages() {
    return messages;
  }

  private KvRow current(RowKey key) {
    KvRow row = changed.get(key);
    return row == null ? stored.apply(key) : row;
  }

  Stream<RowKey> changedKeys() {
    return changed.keySet().stream();
  }

  /** What has become of these keys. */
  Changes changesOf(Stream<RowKey> keys) {
    return new Changes(
        keys.filter(changed::containsKey).map(key -> new Row(key, changed.get(key))).toList(),
        flushed,
        spared,
        List.of());
  }
}
