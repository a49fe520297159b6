package dev.troupe.mapreduce.delta;

import static dev.troupe.mapreduce.task.table.Column.Kind.BOOLEAN;
import static dev.troupe.mapreduce.task.table.Column.Kind.INT;
import static dev.troupe.mapreduce.task.table.Column.Kind.LONG;
import static dev.troupe.mapreduce.task.table.Column.Kind.STRING;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.mapreduce.formats.parquet.ParquetFormat;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.RowWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a snapshot as a checkpoint of one file, which every table allows ("Checkpoint Schema").
 */
final class Checkpoint {

  private static final String INTERVAL = "delta.checkpointInterval";
  private static final String AS_STRUCT = "delta.checkpoint.writeStatsAsStruct";
  private static final String AS_JSON = "delta.checkpoint.writeStatsAsJson";
  private static final Logger LOG = LoggerFactory.getLogger(Checkpoint.class);

  private static final List<Column> COLUMNS =
      List.of(
          record(
              "protocol",
              Column.of("minReaderVersion", INT),
              Column.of("minWriterVersion", INT),
              list("readerFeatures"),
              list("writerFeatures")),
          record(
              "metaData",
              Column.of("id", STRING),
              Column.of("name", STRING),
              Column.of("description", STRING),
              record("format", Column.of("provider", STRING), map("options")),
              Column.of("schemaString", STRING),
              list("partitionColumns"),
              Column.of("createdTime", LONG),
              map("configuration")),
          record(
              "txn",
              Column.of("appId", STRING),
              Column.of("version", LONG),
              Column.of("lastUpdated", LONG)),
          record(
              "domainMetadata",
              Column.of("domain", STRING),
              Column.of("configuration", STRING),
              Column.of("removed", BOOLEAN)),
          record(
              "add",
              Column.of("path", STRING),
              map("partitionValues"),
              Column.of("size", LONG),
              Column.of("modificationTime", LONG),
              Column.of("dataChange", BOOLEAN),
              Column.of("stats", STRING),
              map("tags"),
              vector()),
          record(
              "remove",
              Column.of("path", STRING),
              Column.of("deletionTimestamp", LONG),
              Column.of("dataChange", BOOLEAN),
              Column.of("extendedFileMetadata", BOOLEAN),
              map("partitionValues"),
              Column.of("size", LONG),
              vector()),
          record("checkpointMetadata", Column.of("version", LONG), map("tags")));

  private Checkpoint() {}

  private static Column record(String name, Column... fields) {
    return Column.of(name, Column.Kind.RECORD, List.of(fields));
  }

  private static Column vector() {
    return record(
        DeletionVectors.FIELD,
        Column.of("storageType", STRING),
        Column.of("pathOrInlineDv", STRING),
        Column.of("offset", INT),
        Column.of("sizeInBytes", INT),
        Column.of("cardinality", LONG));
  }

  private static Column list(String name) {
    return Column.of(name, Column.Kind.LIST, List.of(Column.of("element", STRING)));
  }

  private static Column map(String name) {
    return Column.of(
        name, Column.Kind.MAP, List.of(Column.of("key", STRING), Column.of("value", STRING)));
  }

  static boolean isDue(Snapshot table, long entries) {
    String interval = table.properties().textOr(INTERVAL, "");
    return entries >= (interval.matches("\\d{1,9}") ? Integer.parseInt(interval) : 10)
        && otherStatistics(table.properties()).isEmpty();
  }

  /**
   * The property by which a table asks for another form of statistics. Such a table is left to its
   * other writers.
   */
  static Optional<String> otherStatistics(Action properties) {
    if (properties.isTrue(AS_STRUCT)) {
      return Optional.of(AS_STRUCT + " = true");
    }
    return properties.textOr(AS_JSON, "").equalsIgnoreCase("false")
        ? Optional.of(AS_JSON + " = false")
        : Optional.empty();
  }

  /**
   * Follows the commit of the version after this snapshot, which it advances. That has taken
   * effect, so a failure only leaves the checkpoint to the next writer.
   */
  static CompletionStage<Done> ifDue(
      JobFiles files, Snapshot table, LogSegment.Listing before, long millis) {
    long last = before.checkpoints().isEmpty() ? 0 : before.checkpoints().lastKey();
    if (!table.exists() || !isDue(table, table.version() + 1 - last)) {
      return completedFuture(Done.getInstance());
    }
    LogFiles log = new LogFiles(LogSource.of(files), table.table);
    return log.list()
        .thenCompose(listing -> log.advance(table, listing))
        .thenCompose(now -> write(files, now, millis))
        .exceptionally(
            failure -> {
              LOG.warn("{} got no checkpoint: {}", table.table, JobFilesException.text(failure));
              return Done.getInstance();
            });
  }

  static CompletionStage<Done> write(JobFiles files, Snapshot table, long millis) {
    Features.checkProtocol(table);
    long expired = expiredBefore(table, millis);
    List<Collection<Action>> actions =
        List.of(
            List.of(table.protocol()),
            List.of(table.metadata()),
            table.transactions.values(),
            table.domains.values().stream().filter(domain -> !domain.isTrue("removed")).toList(),
            table.files(),
            table.tombstones.values().stream()
                .filter(
                    file ->
                        file.has("deletionTimestamp")
                            && file.number("deletionTimestamp") >= expired)
                .toList(),
            isV2(table) ? List.of(Action.of("version", table.version())) : List.of());
    String folder = table.table + "/" + LogSegment.FOLDER + "/";
    long size = actions.stream().mapToLong(Collection::size).sum();
    byte[] hint = LogFiles.bytes(List.of(Action.of("version", table.version(), "size", size)));
    return files
        .write(
            folder + LogSegment.name(table.version()) + ".checkpoint.parquet",
            bytes(isV2(table) ? COLUMNS : COLUMNS.subList(0, COLUMNS.size() - 1), actions))
        .thenCompose(written -> files.write(folder + "_last_checkpoint", hint));
  }

  /** A checkpoint of the second kind may have a classic name, and needs no sidecars. */
  private static boolean isV2(Snapshot table) {
    return table.properties().textOr("delta.checkpointPolicy", "").equalsIgnoreCase("v2")
        && table.protocol().texts("readerFeatures").contains("v2Checkpoint");
  }

  /** A vacuum keeps the files of tombstones, so none goes by a period that we cannot read. */
  private static long expiredBefore(Snapshot table, long millis) {
    return VacuumRules.fileRetention(table.properties())
        .map(time -> millis - time.toMillis())
        .orElse(Long.MIN_VALUE);
  }

  /** Takes the actions of each column. */
  private static byte[] bytes(List<Column> columns, List<Collection<Action>> actions) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (RowWriter out = ParquetFormat.writer(columns, bytes)) {
      for (int i = 0; i < columns.size(); i++) {
        Object[] row = new Object[columns.size()];
        for (Action action : actions.get(i)) {
          row[i] = typed(action.with("dataChange", false).fields(), columns.get(i));
          out.write(row);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** JSON has one type of whole numbers, and an action may have fields that are not kept. */
  private static Object typed(Object value, Column column) {
    if (column.kind() == Column.Kind.RECORD && value instanceof Map<?, ?> fields) {
      Map<String, Object> known = new HashMap<>();
      column.children().forEach(one -> known.put(one.name(), typed(fields.get(one.name()), one)));
      return known;
    }
    return column.kind() == INT && value instanceof Number number
        ? (Object) number.intValue()
        : value;
  }
}
