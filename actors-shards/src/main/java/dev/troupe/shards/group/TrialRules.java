package dev.troupe.shards.group;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.shards.TransactionId;
import dev.troupe.shards.protocol.Footprint;
import dev.troupe.shards.protocol.Operation;
import dev.troupe.shards.protocol.RowKey;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Prepare;
import dev.troupe.shards.protocol.ShardMessage.Row;
import dev.troupe.shards.protocol.ShardMessage.Rows;
import dev.troupe.shards.protocol.ShardMessage.TooLarge;
import dev.troupe.shards.protocol.ShardMessage.Trial;
import dev.troupe.shards.protocol.ShardMessage.Tried;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A participant's part in a transaction on collections, which are too large to travel in a vote. It
 * votes with the replies of its own commands, and runs them again at the commit: under the same
 * locks and at the same time, so with the same result.
 */
public final class TrialRules {
  /** The time of a trial, and the deadlines that its keys had. */
  public record Held(long timeMillis, Map<RowKey, Long> deadlines) implements KryoMessage {}

  private static final int REPLY_OVERHEAD = 8;

  private TrialRules() {}

  static ShardMessage vote(GroupState state, Trial ask, long now) {
    return CommitRules.lock(state, ask.prepare(), now).orElseGet(() -> run(state, ask, now));
  }

  private static ShardMessage run(GroupState state, Trial ask, long now) {
    Prepare prepare = ask.prepare();
    List<Row> rows =
        prepare.coordinator().equals(state.group) ? List.of() : state.rows.read(prepare.scope());
    long bytes = ShardMessage.bytesOf(rows);
    Workspace workspace = state.workspace(state.rows::read, now);
    List<byte[]> replies = new ArrayList<>();
    for (int i = 0; i < ask.commands().size() && bytes <= prepare.room(); i++) {
      replies.add(
          workspace
              .run(new Operation(ask.commands().get(i), null), state.rows.nextVersion())
              .reply());
      bytes += REPLY_OVERHEAD + replies.get(i).length;
    }
    if (bytes > prepare.room()) {
      return new TooLarge();
    }
    state.tried.put(prepare.id(), new Held(now, suspendDeadlines(state, ask.commands())));
    return new Tried(new Rows(rows, now), replies);
  }

  /** A key that expired before the commit would be missing there. Its lock hides it meanwhile. */
  private static Map<RowKey, Long> suspendDeadlines(GroupState state, List<byte[]> commands) {
    Map<RowKey, Long> deadlines = new LinkedHashMap<>();
    for (RowKey key :
        Footprint.of(commands.stream().map(command -> new Operation(command, null)).toList())
            .keys
            .keySet()) {
      long deadline = state.rows.read(key).deadline();
      if (deadline != Long.MAX_VALUE) {
        deadlines.put(key, deadline);
        state.rows.keys.setDeadline(key.bytes(), Long.MAX_VALUE);
      }
    }
    return deadlines;
  }

  /** The locks are released: runs the commands of a commit, and gives the deadlines back. */
  static void end(GroupState state, TransactionId id, List<byte[]> commands) {
    Held held = state.tried.remove(id);
    if (held == null) {
      return;
    }
    Map<RowKey, Long> deadlines = new LinkedHashMap<>(held.deadlines());
    Workspace workspace =
        state.workspace(
            key -> state.rows.read(key).withDeadline(deadlines.getOrDefault(key, Long.MAX_VALUE)),
            held.timeMillis());
    commands.forEach(
        command -> workspace.run(new Operation(command, null), state.rows.nextVersion()));
    state.rows.keys.publish(workspace.messages());
    state.rows.write(workspace.changesOf(workspace.changedKeys()).rows());
    workspace.changedKeys().forEach(deadlines::remove);
    deadlines.forEach((key, deadline) -> state.rows.keys.setDeadline(key.bytes(), deadline));
  }
}
