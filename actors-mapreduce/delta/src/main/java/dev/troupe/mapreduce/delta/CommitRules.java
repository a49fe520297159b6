package dev.troupe.mapreduce.delta;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.commit.CommitNotes;
import dev.troupe.mapreduce.commit.FitRules;
import dev.troupe.mapreduce.commit.Replaced;
import dev.troupe.mapreduce.commit.Rewrite;
import dev.troupe.mapreduce.commit.RunRange;
import dev.troupe.mapreduce.commit.TableCommit;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.commit.Unconfirmed;
import dev.troupe.mapreduce.commit.WriteMode;
import dev.troupe.mapreduce.task.logged.Partitions;
import dev.troupe.mapreduce.task.logged.TableShape;
import dev.troupe.mapreduce.task.packing.OutputPacking;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnDefaults;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.Constraints;
import dev.troupe.mapreduce.task.table.Convert;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.task.table.Placeholders;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.TableParameters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides whether a run may follow a version, and with which actions. A refusal is an {@link
 * InvalidJobException}.
 *
 * @param table of version -1 if there is none yet
 * @param model the version whose schema the run keeps: the table, unless the run rolls it back
 */
record CommitRules(Snapshot table, TableWrite write, Snapshot model) {

  private static final Pattern VERSION = Pattern.compile("@v(\\d{1,18})/*");

  CommitRules(Snapshot table, TableWrite write) {
    this(table, write, table);
  }

  /** Reads the old version, if the run brings one back. */
  static CompletionStage<CommitRules> of(
      LogFiles log, LogSegment.Listing listing, Snapshot table, TableWrite write) {
    CommitRules rules = new CommitRules(table, write);
    return rules
        .copiedVersion()
        // The files of a table with a mapping must have its present ids.
        .filter(version -> version < table.version() && table.mapping().isNone())
        .map(
            version ->
                log.snapshot(listing.segment(OptionalLong.of(version)), false)
                    .thenApply(old -> new CommitRules(table, write, old)))
        .orElseGet(() -> completedFuture(rules));
  }

  /** See {@link TableCommitter#kept}. */
  Map<String, String> kept() {
    if (!table.exists()) {
      return Map.of();
    }
    Map<String, String> kept = new HashMap<>(write.keptFolders(table.shape().partitionedBy()));
    kept.putAll(SchemaRules.constraints(keptSchema()).toParameters());
    kept.putAll(new ColumnDefaults(ColumnMetadata.withDefaults(keptSchema())).toParameters());
    properties().codec().ifPresent(codec -> kept.put(OutputPacking.OF_TABLE, codec));
    if (!table.mapping().isNone()) {
      kept.put(ColumnMapping.OF_OUTPUT, PlainText.json(table.mapping().toPlain()));
    }
    if (keepsRows() && table.files().stream().anyMatch(this::hasIsoFolder)) {
      kept.put(FolderColumns.ISO_TIMES, "true");
    }
    return kept;
  }

  private TableProperties properties() {
    return new TableProperties(table, write.parameters());
  }

  /** Whether a folder of the file spells a time with a T, as ISO 8601 does. */
  private boolean hasIsoFolder(Action file) {
    Map<String, String> folders = FolderColumns.of(FilePaths.decoded(file.text("path")));
    return table.shape().columns().stream()
        .filter(
            column ->
                column.kind() == Column.Kind.INSTANT || column.kind() == Column.Kind.DATE_TIME)
        .map(column -> folders.get(column.name()))
        .anyMatch(time -> time != null && time.matches("[-+\\d]+T.*"));
  }

  /** The table's, unless the user has asked for an int where it has a byte or a short. */
  private Action keptSchema() {
    return SchemaRules.widened(
        model.schema(),
        name ->
            write.mode() == WriteMode.REPLACE_ALL
                && write.converts()
                && Convert.namesType(write.parameters(), name));
  }

  /** Refuses what cannot work whatever the run's columns are. */
  void checkTable() {
    if (table.exists() && write.mode() == WriteMode.FAIL) {
      throw new InvalidJobException(TableCommit.exists(write.table()));
    } else if (table.exists()) {
      Features.checkWriter(
          table,
          write.mode() != WriteMode.APPEND
              || write.rewrite().filter(Rewrite::changesRows).isPresent());
      properties().check(true);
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
    if (keepsRows()) {
      FitRules.misfit(table.shape().columns(), run.columns(), write.mayAddColumns())
          .ifPresent(
              why -> {
                throw misfit(why);
              });
    }
    Action own = SchemaRules.untypedAfter(Schema.of(run.columns()), table.files());
    Action schema = table.exists() ? SchemaRules.merged(keptSchema(), own, !keepsRows()) : own;
    Schema.clash(schema)
        .or(() -> table.exists() ? brokenRule(schema, run.partitionedBy()) : Optional.empty())
        .or(
            () ->
                Mappings.unmapped(schema)
                    .filter(name -> !table.mapping().isNone())
                    .map(
                        "it has column mapping and no column %s; add that with ALTER TABLE in Spark first"
                            ::formatted))
        .ifPresent(
            why -> {
              throw misfit(why);
            });
    return schema;
  }

  /** Says which of the table's features and properties forbids this schema, if any. */
  private Optional<String> brokenRule(Action schema, List<String> by) {
    return Features.lackedFor(table, schema)
        .or(() -> Features.reservedIn(table, schema))
        .or(() -> ColumnMetadata.brokenBy(keptSchema(), schema))
        .or(() -> IndexedColumns.lostBy(table, new TableShape(Schema.columns(schema), by)));
  }

  private InvalidJobException misfit(String why) {
    return new InvalidJobException(
        "the output does not fit the table " + write.table() + ": " + why);
  }

  /**
   * Refuses a run that would replace what another writer has changed since it began: it has not
   * read those rows. An append conflicts with nothing, as it is held against the newest metadata,
   * unless it {@link #dependsOnAllRows}.
   */
  void checkConflict(Predicate<Action> replaced, String kind, Action other) {
    boolean file = kind.equals("add") || kind.equals("remove");
    if (write.mode() != WriteMode.APPEND
        && (kind.equals("metaData") || (file && replaced.test(other)))) {
      throw new InvalidJobException(
          "another writer has changed %s of %s since this run began, so nothing was replaced; run it again"
              .formatted(file ? other.text("path") : "the metadata", write.table()));
    } else if (file && other.isTrue("dataChange") && dependsOnAllRows()) {
      throw new InvalidJobException(
          "another writer has changed %s since this run read it, which its delta.isolationLevel forbids, so nothing was written; run it again"
              .formatted(write.table()));
    }
  }

  /** Whether the run reads its own table, which asks for serializable writes. */
  boolean dependsOnAllRows() {
    return write.rewrite().isEmpty()
        && TableWrite.isAmong(write.table(), write.inputs())
        && properties().isSerializable();
  }

  /** Tells the files that the run replaces. A {@code remove} need not name its partition. */
  Predicate<Action> replaced(Parts parts) {
    if (write.rewrite().isPresent()) {
      return file -> write.rewrite().get().removed().contains(table.key(file));
    } else if (!table.exists() || write.mode() != WriteMode.REPLACE_FOLDERS) {
      return file -> write.mode() == WriteMode.REPLACE_ALL;
    }
    PartitionValues values = new PartitionValues(table, new Parameters(write.parameters()));
    Optional<RunRange> range = range(table.shape());
    if (range.isPresent()) {
      return file -> !file.has("partitionValues") || range.get().covers(values.of(file));
    }
    return isRefilled(parts, values);
  }

  /** Whether the run has rows for a file's partition. */
  private Predicate<Action> isRefilled(Parts parts, PartitionValues values) {
    List<String> by = table.shape().partitionedBy();
    Set<List<String>> written =
        parts.all().stream()
            .map(part -> Partitions.key(by, part.partition()))
            .collect(Collectors.toSet());
    return file ->
        !file.has("partitionValues") || written.contains(Partitions.key(by, values.of(file)));
  }

  Optional<RunRange> range(TableShape shape) {
    return RunRange.of(write, shape.partitionedBy(), shape.columns());
  }

  /** The lines of the next entry of the log. */
  List<Action> entry(Parts parts, long millis) {
    checkTable();
    write.rewrite().ifPresent(this::checkRewrite);
    if (parts.shape().isEmpty() && !table.exists()) {
      throw new InvalidJobException(
          "the run has no rows, so it cannot tell the columns of the new table " + write.table());
    }
    TableShape after = after(parts);
    range(after)
        .ifPresent(
            range ->
                parts
                    .all()
                    .forEach(
                        part ->
                            range.check(
                                part.path().replaceFirst("/[^/]*$", ""), part.partition())));
    boolean merges = isMerge(after);
    List<Action> lines =
        new ArrayList<>(List.of(Action.of("commitInfo", provenance(merges, millis))));
    lines.addAll(RunHistory.transactions(write, parts.all().size(), millis));
    parts.shape().ifPresent(run -> lines.addAll(definition(parts, run, millis)));
    table.files().stream()
        .filter(replaced(parts))
        .forEach(
            file ->
                lines.add(Action.of("remove", removal(file, millis).with("dataChange", !merges))));
    Map<List<String>, Action> spellings = rewrittenPartitions(parts);
    Statistics statistics = new Statistics(after, table.mapping(), properties().values());
    parts
        .all()
        .forEach(
            part ->
                lines.add(
                    Action.of(
                        "add",
                        addition(parts, part, spellings, statistics, millis)
                            .with("dataChange", !merges))));
    return lines;
  }

  /** A compaction compares no time, so any zone will do for it. */
  private PartitionValues valuesFor(Rewrite rewrite) {
    Map<String, String> parameters =
        new HashMap<>(rewrite.changesRows() ? Map.of() : PartitionValues.ANY_ZONE);
    parameters.putAll(write.parameters());
    return new PartitionValues(table, new Parameters(parameters));
  }

  private void checkRewrite(Rewrite rewrite) {
    Map<String, Action> files = new HashMap<>();
    table.files().forEach(file -> files.put(table.key(file), file));
    PartitionValues values = valuesFor(rewrite);
    rewrite.checkAgainst(
        table.definition(),
        files,
        file -> rewrite.filter().excludesPartition(table.shape().columns(), values.of(file)));
  }

  private TableShape after(Parts parts) {
    return parts
        .shape()
        .map(run -> new TableShape(Schema.columns(schema(run)), run.partitionedBy()))
        .orElseGet(table::shape);
  }

  /** See {@link CommitNotes}. */
  Map<String, Long> notes(Parts parts) {
    Map<String, Long> notes = new HashMap<>(Map.of(CommitNotes.VERSION, table.version() + 1));
    if (table.exists() && !keepsRows()) {
      notes.putAll(CommitNotes.changes(write, table.shape(), after(parts)));
    }
    List<Replaced> gone = new ArrayList<>();
    if (table.exists() && write.mode() != WriteMode.APPEND) {
      PartitionValues values = new PartitionValues(table, new Parameters(write.parameters()));
      Predicate<Action> refilled =
          RunRange.isIn(write.parameters()) ? isRefilled(parts, values) : file -> true;
      table.files().stream()
          .filter(replaced(parts))
          .forEach(
              file ->
                  gone.add(
                      new Replaced(
                          values.nameOf(file),
                          file.number("size"),
                          DeltaLog.rows(file),
                          refilled.test(file))));
    }
    notes.putAll(Replaced.notes(write, gone));
    return notes;
  }

  /**
   * The version whose rows the run brings back, all of them or those of the partitions that it
   * replaces.
   */
  private Optional<Long> copiedVersion() {
    String input = write.inputs().get(0);
    if (!table.exists()
        || !write.copies()
        || write.inputs().size() > 1
        || RunRange.isIn(write.parameters()) // it may empty partitions that it has not read
        || write.mode() == WriteMode.APPEND
        || !TableWrite.isAmong(write.table(), write.inputs())) {
      return Optional.empty();
    }
    String rest = input.substring(write.table().length());
    Matcher version = VERSION.matcher(rest);
    if (version.matches()) {
      return Optional.of(Long.valueOf(version.group(1)))
          .filter(number -> write.mode() == WriteMode.REPLACE_ALL);
    }
    return rest.matches("/*") || (rest.startsWith("/") && write.mode() == WriteMode.REPLACE_FOLDERS)
        ? Optional.of(table.version())
        : Optional.empty();
  }

  /** Whether only the files change. Streaming readers pass over such a version. */
  private boolean isMerge(TableShape after) {
    if (write.rewrite().isPresent()) {
      return !write.rewrite().get().changesRows();
    }
    return copiedVersion().equals(Optional.of(table.version()))
        && asStored(after).equals(asStored(table.shape()));
  }

  private static TableShape asStored(TableShape shape) {
    return new TableShape(
        shape.columns().stream().map(Placeholders::asStrings).toList(), shape.partitionedBy());
  }

  private Action provenance(boolean merges, long millis) {
    if (write.rewrite().isPresent()) {
      Map<String, String> metrics = new TreeMap<>();
      write.rewrite().get().metrics().forEach((name, count) -> metrics.put(name, count.toString()));
      return LogEntry.provenance(
              write.folder(), write.rewrite().get().operation().name(), Map.of(), millis)
          .with("operationMetrics", metrics);
    }
    String mode =
        switch (write.mode()) {
          case FAIL -> "ErrorIfExists";
          case APPEND -> "Append";
          case REPLACE_FOLDERS, REPLACE_ALL -> "Overwrite";
        };
    Map<String, String> parameters = new TreeMap<>(merges ? Map.of() : Map.of("mode", mode));
    copiedVersion().ifPresent(version -> parameters.put(RunHistory.COPY_OF, version.toString()));
    Optional.ofNullable(write.parameters().get(Unconfirmed.PARAMETER))
        .ifPresent(command -> parameters.put(RunHistory.COMMAND, command));
    // A job may have read the table, so it never claims to be a blind append.
    return LogEntry.provenance(write.folder(), merges ? "OPTIMIZE" : "WRITE", parameters, millis);
  }

  /** The protocol and the metadata, where they change. */
  private List<Action> definition(Parts parts, TableShape run, long millis) {
    Action schema = schema(run);
    for (Action field : schema.objects("fields")) {
      String name = field.text("name");
      if (!field.isTrue("nullable")
          && !(field.fields().get("type") instanceof Map)
          && parts.all().stream().anyMatch(part -> part.lacksValueIn(name))) {
        throw misfit("its column " + name + " is NOT NULL, and a row of the run has no value");
      }
    }
    Constraints constraints = SchemaRules.constraints(schema);
    for (Parts.Part part : parts.all()) {
      constraints
          .unprovenBy(part.statistics().constraints())
          .ifPresent(
              column -> {
                throw misfit(
                    "its column %s is NOT NULL, a byte, a short or of limited length, which the run's tasks have not checked; run it again"
                        .formatted(column));
              });
    }
    if (table.exists()
        && schema.equals(table.loggedSchema())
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

  static Action removal(Action file, long millis) {
    Action removal =
        Action.of(
            "path",
            file.text("path"),
            "deletionTimestamp",
            millis,
            "extendedFileMetadata",
            true,
            "partitionValues",
            file.object("partitionValues"),
            "size",
            file.number("size"));
    return DeletionVectors.isIn(file)
        ? removal.with(DeletionVectors.FIELD, file.fields().get(DeletionVectors.FIELD))
        : removal;
  }

  /**
   * Rewritten rows keep their partition's texts, since a time without a zone means what its reader
   * says. So they join those of a time with a zone only if the user has named that of the table.
   */
  private Map<List<String>, Action> rewrittenPartitions(Parts parts) {
    if (write.rewrite().isEmpty()) {
      return Map.of();
    }
    PartitionValues values = valuesFor(write.rewrite().get());
    Map<List<String>, Action> models = new HashMap<>();
    for (Action file : table.files().stream().filter(replaced(parts)).toList()) {
      Action other =
          models.put(Partitions.key(table.shape().partitionedBy(), values.of(file)), file);
      if (other != null
          && !values.identity(other).equals(values.identity(file))
          && !write.parameters().containsKey(PartitionValues.ZONE)) {
        throw new InvalidJobException(
            "%s has the partitions %s and %s, which are one only if its writer's zone was UTC, so nothing was changed; name that zone, as in -D %s=UTC"
                .formatted(
                    write.table(),
                    other.object("partitionValues").fields(),
                    file.object("partitionValues").fields(),
                    PartitionValues.ZONE));
      }
    }
    models.replaceAll((partition, file) -> file.object("partitionValues"));
    return models;
  }

  private Action addition(
      Parts parts,
      Parts.Part part,
      Map<List<String>, Action> spellings,
      Statistics statistics,
      long millis) {
    TableShape shape = parts.shape().orElseThrow();
    Action kept = spellings.get(Partitions.key(shape.partitionedBy(), part.partition()));
    return Action.of(
        "path", FilePaths.encoded(part.path()),
        "partitionValues",
            kept != null
                ? kept.fields()
                : PartitionValues.texts(shape, table.mapping(), part.partition()),
        "size", part.size(),
        "modificationTime", millis,
        "stats", statistics.of(part.statistics()));
  }
}
