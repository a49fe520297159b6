package dev.troupe.shards.router;

import dev.troupe.raft.kv.KvRow;
import dev.troupe.raft.kv.KvScratch;
import dev.troupe.raft.kv.KvStateMachine;
import dev.troupe.shards.group.Workspace;
import dev.troupe.shards.protocol.RowKey;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Executed;
import dev.troupe.shards.protocol.ShardMessage.Locked;
import dev.troupe.shards.protocol.ShardMessage.ReadRows;
import dev.troupe.shards.protocol.ShardMessage.Row;
import dev.troupe.shards.protocol.ShardMessage.Rows;
import dev.troupe.shards.protocol.ShardMessage.Scope;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads keys of several groups without locks, and without the logs. It reads the rows, and then
 * their versions again. If none was locked or has changed, all held at once, between the two
 * rounds.
 */
final class SnapshotReads {
  private final GroupCalls calls;
  private KvScratch scratch;

  SnapshotReads(GroupCalls calls) {
    this.calls = calls;
  }

  /** Answers {@link Locked} if a writer was in the way. */
  void read(Job job, Consumer<ShardMessage> then) {
    Map<String, Scope> scopes = calls.groups().scopes(job.footprint.keys, 0);
    calls.askAll(
        scopes.keySet(),
        group -> new ReadRows(scopes.get(group)),
        job.deadline(),
        Rows.class,
        first -> validate(job, scopes, first, then),
        then);
  }

  private void validate(
      Job job, Map<String, Scope> scopes, Map<String, Rows> first, Consumer<ShardMessage> then) {
    calls.askAll(
        scopes.keySet(),
        group -> new ReadRows(new Scope(List.of(), scopes.get(group).keys(), 0)),
        job.deadline(),
        Rows.class,
        second ->
            then.accept(versions(first).equals(versions(second)) ? run(job, first) : new Locked()),
        then);
  }

  private static Stream<Row> rows(Map<String, Rows> answers) {
    return answers.values().stream().flatMap(answer -> answer.rows().stream());
  }

  private static List<Long> versions(Map<String, Rows> answers) {
    return rows(answers).map(row -> row.row().version()).toList();
  }

  private Executed run(Job job, Map<String, Rows> answers) {
    if (scratch == null) {
      scratch = new KvScratch(new KvStateMachine());
    }
    // By the earliest of the groups' clocks no key expires that its own group still shows.
    long time = answers.values().stream().mapToLong(Rows::timeMillis).min().orElseThrow();
    Map<RowKey, KvRow> read = rows(answers).collect(Collectors.toMap(Row::key, Row::row));
    Workspace workspace = new Workspace(scratch, read::get, time);
    return new Executed(Workspace.run(job.operations, one -> workspace.run(one, 1)), Map.of());
  }
}
