package dev.troupe.mapreduce.delta;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.commit.Unconfirmed;
import dev.troupe.mapreduce.key.EarlierRun;
import dev.troupe.mapreduce.key.InputDigest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/**
 * Follows the rows of a named run through the log. They are in a version that has all files of the
 * run, or all files that a merge has made of those.
 */
final class RunHistory {
  /** Sets our transactions apart from those of other applications. */
  static final String KEY = "troupe:";

  /** Transactions whose versions are the number of a run's files, and its input's digest. */
  private static final String FILES = "troupe-files:";

  private static final String INPUT = "troupe-input:";

  /**
   * Parameters of an operation: the version whose rows it has copied, and its unconfirmed command.
   */
  static final String COPY_OF = "copyOf";

  static final String COMMAND = "command";

  /** Files that together hold the rows of one run, each with its partition. */
  private record Holders(Map<String, Action> files, OptionalLong input) {}

  /** One version. Its holders are null unless the rows are present. */
  private record Standing(EarlierRun.State state, Holders holders) {}

  private static final Standing ABSENT = new Standing(EarlierRun.State.ABSENT, null);
  private static final Standing CHANGED = new Standing(EarlierRun.State.CHANGED, null);

  private final TableWrite write;
  private final Deque<Holders> candidates = new ArrayDeque<>();
  private final Set<String> live = new HashSet<>();
  private final NavigableMap<Long, Standing> versions = new TreeMap<>();

  private RunHistory(TableWrite write, Standing beforeLog) {
    this.write = write;
    versions.put(Long.MIN_VALUE, beforeLog);
  }

  /** The actions by which a table remembers a run with a key. A checkpoint keeps them. */
  static List<Action> transactions(TableWrite write, int files, long millis) {
    Map<String, Long> all = new LinkedHashMap<>();
    write
        .key()
        .ifPresent(
            key -> {
              all.put(KEY + key, 0L);
              all.put(FILES + key, (long) files);
              InputDigest.in(write.parameters()).ifPresent(digest -> all.put(INPUT + key, digest));
            });
    return all.keySet().stream()
        .map(
            id ->
                Action.of(
                    "txn", Action.of("appId", id, "version", all.get(id), "lastUpdated", millis)))
        .toList();
  }

  /** See {@link TableCommitter#earlier}. */
  static CompletionStage<EarlierRun> find(
      LogFiles log, LogSegment.Listing listing, Snapshot table, TableWrite write) {
    String key = write.key().orElse("");
    Action counted = table.transactions.get(FILES + key);
    if (!key.isEmpty() && !table.transactions.containsKey(KEY + key)) {
      return completedFuture(EarlierRun.NONE);
    } else if (counted != null
        && counted.has("lastUpdated")
        && counted.number("version")
            == table.files().stream()
                .filter(file -> SchemaRules.timeOf(file) == counted.number("lastUpdated"))
                .count()) {
      return completedFuture(
          new EarlierRun(EarlierRun.State.PRESENT, versionOf(table.transactions.get(INPUT + key))));
    }
    long first = listing.firstUnbroken();
    return beforeLog(log, listing, write)
        .thenApply(before -> new RunHistory(write, before))
        .thenCompose(
            history ->
                log.readEach(
                        listing.after(first - 1, table.version()),
                        (file, bytes) -> history.add(LogEntry.parse(file, bytes)))
                    .thenApply(read -> history.result(counted != null)));
  }

  /**
   * Stands for the versions whose entries are gone. If the key had written by then, any of them may
   * have its rows, and a restore may have brought those back.
   */
  private static CompletionStage<Standing> beforeLog(
      LogFiles log, LogSegment.Listing listing, TableWrite write) {
    long oldest = listing.oldestCheckpoint();
    return oldest < 0 || write.key().isEmpty()
        ? completedFuture(ABSENT)
        : log.snapshot(listing.segment(OptionalLong.of(oldest)), true)
            .thenApply(
                then -> then.transactions.containsKey(KEY + write.key().get()) ? CHANGED : ABSENT);
  }

  private static OptionalLong versionOf(Action transaction) {
    return transaction == null
        ? OptionalLong.empty()
        : OptionalLong.of(transaction.number("version"));
  }

  /** A run that the log has forgotten counts as present if its files were never counted. */
  private EarlierRun result(boolean wasCounted) {
    if (candidates.isEmpty()) {
      return new EarlierRun(
          wasCounted ? EarlierRun.State.CHANGED : EarlierRun.State.PRESENT, OptionalLong.empty());
    }
    Standing now = versions.lastEntry().getValue();
    return new EarlierRun(
        now.state, now.holders == null ? OptionalLong.empty() : now.holders.input);
  }

  private void add(LogEntry entry) {
    long version = entry.version();
    Map<String, Action> added = new HashMap<>();
    entry.all("add").forEach(file -> added.put(pathOf(file), file.object("partitionValues")));
    entry.all("remove").forEach(file -> live.remove(pathOf(file)));
    live.addAll(added.keySet());
    Map<String, Action> transactions = new HashMap<>();
    entry.all("txn").forEach(one -> transactions.put(one.text("appId"), one));
    Action info = entry.all("commitInfo").stream().findFirst().orElse(Action.of());
    Action operation = info.object("operationParameters");
    Optional<Long> restored =
        number(operation, info.textOr("operation", "").equals("RESTORE") ? "version" : COPY_OF);
    Standing before = versions.floorEntry(restored.orElse(version)).getValue();
    if (write.key().isPresent()
        ? transactions.containsKey(KEY + write.key().get())
        : write.parameters().get(Unconfirmed.PARAMETER).equals(operation.fields().get(COMMAND))) {
      candidates.addFirst(
          new Holders(added, versionOf(transactions.get(INPUT + write.key().orElse("")))));
    } else if (before.holders != null
        && !live.containsAll(before.holders.files.keySet())
        && (operation.has(COPY_OF)
            || entry.all("remove").stream().noneMatch(file -> file.isTrue("dataChange")))) {
      candidates.addFirst(copied(before.holders, added));
    }
    versions.put(
        version,
        candidates.stream()
            .filter(one -> live.containsAll(one.files.keySet()))
            .findFirst()
            .map(one -> new Standing(EarlierRun.State.PRESENT, one))
            .orElse(before.state == EarlierRun.State.ABSENT ? ABSENT : CHANGED));
  }

  private String pathOf(Action file) {
    return FilePaths.resolved(write.table(), file.text("path"));
  }

  private static Optional<Long> number(Action operation, String name) {
    return Optional.of(String.valueOf(operation.fields().get(name)))
        .filter(text -> text.matches("\\d{1,18}"))
        .map(Long::valueOf);
  }

  /**
   * Under other partitions, or another spelling of them, the rows may be in any of the new files.
   */
  private Holders copied(Holders before, Map<String, Action> added) {
    Map<String, Action> files = new HashMap<>();
    Set<Action> moved = new HashSet<>();
    before.files.forEach(
        (path, partition) -> {
          if (live.contains(path)) {
            files.put(path, partition);
          } else {
            moved.add(partition);
          }
        });
    Map<String, Action> copies = new HashMap<>(added);
    if (new HashSet<>(added.values()).containsAll(moved)) {
      copies.values().retainAll(moved);
    }
    files.putAll(copies);
    return new Holders(files, before.input);
  }
}
