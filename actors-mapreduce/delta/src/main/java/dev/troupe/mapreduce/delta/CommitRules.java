package dev.troupe.mapreduce.delta;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.commit.FitRules;
import dev.troupe.mapreduce.commit.TableCommit;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.commit.WriteMode;
import dev.troupe.mapreduce.task.logged.Partitions;
import dev.troupe.mapreduce.task.logged.TableShape;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.TableParameters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides whether a run may follow a version, and with which actions. A refusal is an {@link
 * InvalidJobException}.
 *
 * @param table of version -1 if there is none yet
 */
record CommitRules(Snapshot table, TableWrite write) {

  /** Sets our transactions apart from those of other applications. */
  private static final String KEY_PREFIX = "troupe:";

  /** Whether a run with this key has taken effect. */
  boolean isRepeat() {
    return write.key().filter(key -> table.transactions.containsKey(KEY_PREFIX + key)).isPresent();
  }

  /** Refuses what cannot work whatever the run's columns are. */
  void checkTable() {
    if (table.exists() && write.mode() == WriteMode.FAIL) {
      throw new InvalidJobException(TableCommit.exists(write.table()));
    } else if (table.exists()) {
      Features.checkWriter(table, write.mode() != WriteMode.APPEND);
    }
  }

  void checkFolders(List<String> by) {
    if (write.mode() == WriteMode.REPLACE_FOLDERS && by.isEmpty()) {
      throw new InvalidJobException(
          "replace-folders needs partitions, as with -D %s=day; replace-all replaces the whole table"
              .formatted(TableParameters.FOLDERS));
    } else if (keepsRows() && !by.equals(table.shape().partitionedBy())) {
      throw misfit(
          "it is partitioned by %s, and the run writes folders by %s (%s)"
              .formatted(table.shape().partitionedBy(), by, TableParameters.FOLDERS));
    }
  }

  /** Whether the table's columns stay. */
  boolean keepsRows() {
    return table.exists() && write.mode().keepsRows();
  }

  /** The table's schema after the run. */
  Action schema(TableShape run) {
    checkFolders(run.partitionedBy());
    for (Column column : run.columns()) {
      if (column.kind() == Column.Kind.BYTES && run.partitionedBy().contains(column.name())) {
        throw misfit("readers differ on partitions by bytes, such as the column " + column.name());
      }
    }
    boolean mayAdd =
        keepsRows()
            && new Parameters(write.parameters())
                .choice(FitRules.ADD_COLUMNS, "false", "true")
                .equals("true");
    Optional<String> misfit =
        table.exists()
            ? FitRules.misfit(table.shape().columns(), run.columns(), mayAdd)
                .or(() -> Features.unwritableColumn(table.schema()))
            : Optional.of("there is no table");
    if (misfit.isPresent() && keepsRows()) {
      throw misfit(misfit.get());
    }
    Action own = Schema.of(run.columns());
    Action schema = misfit.isPresent() ? own : Schema.merged(table.schema(), own);
    Schema.clash(schema)
        .or(() -> table.exists() ? Features.lackedFor(table, schema) : Optional.empty())
        .ifPresent(
            why -> {
              throw misfit(why);
            });
    return schema;
  }

  private InvalidJobException misfit(String why) {
    return new InvalidJobException(
        "the output does not fit the table " + write.table() + ": " + why);
  }

  /**
   * Refuses a run that would replace what another writer has changed since it began: it has not
   * read those rows. An append conflicts with nothing, as it is held against the newest metadata.
   */
  void checkConflict(Predicate<Action> replaced, String kind, Action other) {
    boolean file = kind.equals("add") || kind.equals("remove");
    if (write.mode() != WriteMode.APPEND
        && (kind.equals("metaData") || (file && replaced.test(other)))) {
      throw new InvalidJobException(
          "another writer has changed %s of %s since this run began, so nothing was replaced; run it again"
              .formatted(file ? other.text("path") : "the metadata", write.table()));
    }
  }

  /** Tells the files that the run replaces. A {@code remove} need not name its partition. */
  Predicate<Action> replaced(Parts parts) {
    if (!table.exists() || write.mode() != WriteMode.REPLACE_FOLDERS) {
      return file -> write.mode() == WriteMode.REPLACE_ALL;
    }
    PartitionValues values = new PartitionValues(table, new Parameters(write.parameters()));
    List<String> by = table.shape().partitionedBy();
    Set<List<String>> written =
        parts.all().stream()
            .map(part -> Partitions.key(by, part.partition()))
            .collect(Collectors.toSet());
    return file ->
        !file.has("partitionValues") || written.contains(Partitions.key(by, values.of(file)));
  }

  /** The lines of the next entry of the log. */
  List<Action> entry(Parts parts, long millis) {
    checkTable();
    List<Action> lines = new ArrayList<>(List.of(Action.of("commitInfo", provenance(millis))));
    write
        .key()
        .map(key -> Action.of("appId", KEY_PREFIX + key, "version", 0L, "lastUpdated", millis))
        .ifPresent(transaction -> lines.add(Action.of("txn", transaction)));
    if (parts.shape().isPresent()) {
      lines.addAll(definition(parts, parts.shape().get(), millis));
    } else if (!table.exists()) {
      throw new InvalidJobException(
          "the run has no rows, so it cannot tell the columns of the new table " + write.table());
    }
    table.files().stream()
        .filter(replaced(parts))
        .forEach(file -> lines.add(Action.of("remove", removal(file, millis))));
    parts.all().forEach(part -> lines.add(Action.of("add", addition(parts, part, millis))));
    return lines;
  }

  private Action provenance(long millis) {
    String mode =
        switch (write.mode()) {
          case FAIL -> "ErrorIfExists";
          case APPEND -> "Append";
          case REPLACE_FOLDERS, REPLACE_ALL -> "Overwrite";
        };
    // A job may have read the table, so it never claims to be a blind append.
    return Action.of(
        "timestamp",
        millis,
        "operation",
        "WRITE",
        "operationParameters",
        Map.of("mode", mode),
        "engineInfo",
        "Troupe");
  }

  /** The protocol and the metadata, where they change. */
  private List<Action> definition(Parts parts, TableShape run, long millis) {
    Action schema = schema(run);
    for (Action field : schema.objects("fields")) {
      String name = field.text("name");
      if (!field.isTrue("nullable")
          && parts.all().stream().anyMatch(part -> part.withNulls().contains(name))) {
        throw misfit("its column " + name + " is NOT NULL, and a row of the run has no value");
      }
    }
    if (table.exists()
        && schema.equals(table.schema())
        && run.partitionedBy().equals(table.shape().partitionedBy())) {
      return List.of();
    }
    Action metadata =
        (table.exists() ? table.metadata() : newMetadata(millis))
            .with("schemaString", PlainText.json(schema.fields()))
            .with("partitionColumns", run.partitionedBy());
    return table.exists()
        ? List.of(Action.of("metaData", metadata))
        : List.of(
            Action.of("protocol", Features.protocolFor(schema)), Action.of("metaData", metadata));
  }

  private static Action newMetadata(long millis) {
    return Action.of(
        "id", UUID.randomUUID().toString(),
        "format", Action.of("provider", "parquet", "options", Map.of()),
        "configuration", Map.of(),
        "createdTime", millis);
  }

  private static Action removal(Action file, long millis) {
    return Action.of(
        "path",
        file.text("path"),
        "deletionTimestamp",
        millis,
        "dataChange",
        true,
        "extendedFileMetadata",
        true,
        "partitionValues",
        file.object("partitionValues"),
        "size",
        file.number("size"));
  }

  private static Action addition(Parts parts, Parts.Part part, long millis) {
    return Action.of(
        "path", FilePaths.encoded(part.path()),
        "partitionValues", PartitionValues.texts(parts.shape().orElseThrow(), part.partition()),
        "size", part.size(),
        "modificationTime", millis,
        "dataChange", true,
        "stats", part.statistics());
  }
}
