package dev.troupe.mapreduce.delta;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.files.Batches;
import dev.troupe.mapreduce.task.logged.DeletionVector;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.upkeep.TableLog;
import dev.troupe.mapreduce.upkeep.Tables;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Makes a version that has the files and columns of an old one. It copies no rows, and the table
 * keeps its properties.
 */
final class Restore {
  private Restore() {}

  /** See {@link TableLog#restore}. */
  static TableLog.Restored run(JobFiles files, String path, long version, String folder) {
    LogFiles log = new LogFiles(LogSource.of(files), path);
    LogSegment.Listing listing = Tables.await(log.list());
    Snapshot old = Tables.await(log.snapshot(listing.segment(OptionalLong.of(version)), true));
    Snapshot table = Tables.await(log.newest(listing));
    check(table, old);
    // A vacuum deletes in the step that makes a version, so none comes between this and the commit.
    checkFiles(log.source(), path + "@v" + version);
    long millis = System.currentTimeMillis();
    List<Action> added = lacking(old, table);
    List<Action> removed = lacking(table, old);
    List<Action> lines = new ArrayList<>();
    if (!old.definition().equals(table.definition())) {
      lines.add(
          Action.of(
              "metaData",
              table
                  .metadata()
                  .with("schemaString", old.metadata().text("schemaString"))
                  .with("partitionColumns", old.metadata().texts("partitionColumns"))));
    }
    removed.forEach(
        file ->
            lines.add(
                Action.of("remove", CommitRules.removal(file, millis).with("dataChange", true))));
    added.forEach(file -> lines.add(Action.of("add", again(file))));
    if (lines.isEmpty()) {
      return new TableLog.Restored(OptionalLong.empty(), 0, 0);
    }
    lines.add(
        0,
        Action.of(
            "commitInfo",
            LogEntry.provenance(
                folder, "RESTORE", Map.of("version", String.valueOf(version)), millis)));
    long next = table.version() + 1;
    if (!LogEntry.commit(files, table, listing, lines, List.of(), folder)) {
      throw new InvalidJobException(
          "another writer has made version %s of %s since this command began, so it has changed nothing; look at `table history`, and run it again"
              .formatted(next, path));
    }
    return new TableLog.Restored(OptionalLong.of(next), added.size(), removed.size());
  }

  private static void check(Snapshot table, Snapshot old) {
    Features.checkWriter(table, true);
    Features.checkWriter(old, false);
    TableProperties.checkForUpkeep(table);
    Optional<String> lost = IndexedColumns.lostBy(table, old.shape());
    if (lost.isPresent()) {
      throw new InvalidJobException(
          "version %s of %s cannot be restored, as %s"
              .formatted(old.version(), table.table, lost.get()));
    }
    String why = "";
    if (old.mapping().isNone() != table.mapping().isNone()
        || old.mapping().byId() != table.mapping().byId()) {
      why = "its column mapping has been switched on or off since";
    } else if (!table
        .protocol()
        .texts("readerFeatures")
        .containsAll(old.protocol().texts("readerFeatures"))) {
      why = "the table has since dropped a feature that it needs";
    } else if (old.files().stream()
        .anyMatch(file -> DeletionVectors.isIn(file) && !file.has("stats"))) {
      why = "the log has no statistics in JSON for its deletion vectors";
    }
    if (!why.isEmpty()) {
      throw new InvalidJobException(
          "version %s of %s cannot be restored, as %s; `mr convert --to delta --mode replace-all %2$s@v%1$s %2$s` copies its rows"
              .formatted(old.version(), table.table, why));
    }
  }

  /** Refuses a version that lacks a data file or a deletion vector. It reads neither. */
  private static void checkFiles(LogSource source, String version) {
    List<String> vectors =
        Tables.await(LoggedInput.listed(source, List.of(version), PartitionValues.ANY_ZONE))
            .logged()
            .values()
            .stream()
            .flatMap(file -> file.deleted().stream())
            .map(DeletionVector::file)
            .filter(path -> !path.isEmpty())
            .distinct()
            .toList();
    Tables.await(Batches.map(vectors, path -> DeletionVectors.entry(source, path)));
  }

  /** The files of one version that the other lacks. */
  private static List<Action> lacking(Snapshot one, Snapshot other) {
    Set<String> theirs = other.files().stream().map(other::key).collect(Collectors.toSet());
    return one.files().stream().filter(file -> !theirs.contains(one.key(file))).toList();
  }

  /** An action from a checkpoint has all fields, and says that it changes no data. */
  private static Action again(Action file) {
    Map<?, ?> fields = new LinkedHashMap<>(file.fields());
    fields.values().removeIf(Objects::isNull);
    if (!DeletionVectors.isIn(file)) {
      fields.remove(DeletionVectors.FIELD);
    }
    return new Action(fields).with("dataChange", true);
  }
}
