package dev.troupe.mapreduce.delta;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.commit.TableState;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.logged.TableShape;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.upkeep.TableLog;
import dev.troupe.mapreduce.upkeep.Tables;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** Describes a table of Delta Lake and its history from the log, and restores and vacuums it. */
public final class DeltaLog implements TableLog {

  @Override
  public TableState open(JobFiles files, String path, OptionalLong version) {
    LogFiles log = new LogFiles(LogSource.of(files), path);
    Snapshot table =
        Tables.await(
            log.list().thenCompose(listing -> log.snapshot(listing.segment(version), true)));
    TableShape shape = table.shape();
    PartitionValues partitions =
        new PartitionValues(table, new Parameters(PartitionValues.ANY_ZONE));
    Map<String, String> complete = new HashMap<>();
    shape
        .columns()
        .forEach(column -> complete.put(column.name(), table.mapping().stored(column.name())));
    List<TableState.File> all = new ArrayList<>();
    for (Action file : table.files()) {
      Map<String, Object> values = partitions.of(file);
      Action statistics = statistics(file);
      Map<?, ?> missing =
          statistics.fields().get("nullCount") instanceof Map<?, ?> counts ? counts : Map.of();
      complete
          .entrySet()
          .removeIf(
              column ->
                  values.get(column.getKey()) == null
                      && !(missing.get(column.getValue()) instanceof Number count
                          && count.longValue() == 0));
      all.add(
          new TableState.File(
              FilePaths.resolved(path, file.text("path")),
              file.number("size"),
              table.key(file),
              PlainText.json(partitions.identity(file)),
              rows(file, statistics),
              ofVector(file, "cardinality"),
              ofVector(file, "sizeInBytes")));
    }
    return new TableState(
        path,
        TableState.DELTA,
        OptionalLong.of(table.version()),
        shape,
        table.definition(),
        all,
        Set.copyOf(complete.keySet()));
  }

  /** They are optional, so those that make no sense count as none. */
  private static Action statistics(Action file) {
    try {
      return JsonValue.parse(file.textOr("stats", "{}")).plain() instanceof Map<?, ?> fields
          ? new Action(fields)
          : Action.of();
    } catch (IllegalArgumentException unreadable) {
      return Action.of();
    }
  }

  /** Those that no vector has deleted; empty if the file has no statistics. */
  static OptionalLong rows(Action file) {
    return rows(file, statistics(file));
  }

  private static OptionalLong rows(Action file, Action statistics) {
    return statistics.fields().get("numRecords") instanceof Number count
        ? OptionalLong.of(count.longValue() - ofVector(file, "cardinality"))
        : OptionalLong.empty();
  }

  private static long ofVector(Action file, String field) {
    return DeletionVectors.isIn(file) ? file.object(DeletionVectors.FIELD).number(field) : 0;
  }

  /** Counts a table's rows while its files come and go. */
  private static final class RowCount {
    private final Snapshot table;
    private final Map<String, Long> counted = new HashMap<>();
    private final Set<String> uncounted = new HashSet<>();
    private long sum;

    RowCount(Snapshot table) {
      this.table = table;
      table.files().forEach(this::add);
    }

    void add(Action file) {
      remove(file);
      rows(file, statistics(file))
          .ifPresentOrElse(
              rows -> {
                counted.put(table.key(file), rows);
                sum += rows;
              },
              () -> uncounted.add(table.key(file)));
    }

    void remove(Action file) {
      uncounted.remove(table.key(file));
      sum -= Objects.requireNonNullElse(counted.remove(table.key(file)), 0L);
    }

    OptionalLong total() {
      return uncounted.isEmpty() ? OptionalLong.of(sum) : OptionalLong.empty();
    }
  }

  /** It begins with the oldest version that the log can still make. */
  @Override
  public List<Version> history(LogSource source, String path, int max) {
    LogFiles log = new LogFiles(source, path);
    LogSegment.Listing listing = Tables.await(log.list());
    long latest = listing.segment(OptionalLong.empty()).version();
    long base = Math.max(listing.oldestCheckpoint(), latest - max);
    RowCount count =
        new RowCount(
            base < 0
                ? Snapshot.none(path)
                : Tables.await(log.snapshot(listing.segment(OptionalLong.of(base)), true)));
    List<Version> versions = new ArrayList<>();
    LogEntry.forEach(
        log,
        listing.entries().tailMap(Math.max(base, latest - max + 1)).values(),
        entry -> {
          OptionalLong before = entry.version() == base ? OptionalLong.empty() : count.total();
          entry.all("remove").forEach(count::remove);
          entry.all("add").forEach(count::add);
          versions.add(version(entry, before, count.total()));
        });
    Collections.reverse(versions);
    return versions;
  }

  private static Version version(LogEntry entry, OptionalLong before, OptionalLong rows) {
    // Troupe's own key comes before its other transactions.
    Optional<String> key =
        entry.all("txn").stream()
            .map(transaction -> transaction.text("appId"))
            .findFirst()
            .map(id -> id.startsWith(RunHistory.KEY) ? id.substring(RunHistory.KEY.length()) : id);
    return new Version(
        entry.version(),
        Instant.ofEpochMilli(entry.millis()),
        entry.info("userName"),
        entry.info("operation").orElse(""),
        key,
        rows,
        before.isPresent() && rows.isPresent()
            ? OptionalLong.of(rows.getAsLong() - before.getAsLong())
            : OptionalLong.empty(),
        entry.all("add").size(),
        entry.all("remove").size());
  }

  /** Writers' clocks differ, so no version counts as older than one before it. */
  @Override
  public long versionAt(JobFiles files, String path, Instant time) {
    LogFiles log = new LogFiles(LogSource.of(files), path);
    NavigableMap<Long, Long> times = new TreeMap<>();
    LogEntry.forEach(
        log,
        Tables.await(log.list()).entries().values(),
        entry -> times.put(entry.version(), entry.millis()));
    return VacuumRules.newestAt(times, time)
        .orElseThrow(
            () ->
                new InvalidJobException(
                    "the log of %s has no version of %s or before; `table history` shows its versions"
                        .formatted(path, time)));
  }

  @Override
  public Restored restore(JobFiles files, String table, long version, String folder) {
    return Restore.run(files, table, version, folder);
  }

  @Override
  public Vacuumed vacuum(JobFiles files, String table, Retention retention, String folder) {
    return new Vacuum(files, table, retention, folder).run();
  }
}
