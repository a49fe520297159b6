package dev.troupe.mapreduce.delta;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.logged.Partitions;
import dev.troupe.mapreduce.task.logged.TableShape;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.Rows;
import dev.troupe.mapreduce.task.table.Scalars;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads and writes the partition values of one version ("Partition Value Serialization"). */
final class PartitionValues {

  /** The zone of instants that name none. Only Spark before Delta Lake 3.3 has used its own. */
  static final String ZONE = "input.partition-time-zone";

  /** The parameters of a reader that only tells partitions apart. */
  static final Map<String, String> ANY_ZONE = Map.of(ZONE, "UTC");

  /** deltalake writes bytes as such text, and Spark as UTF-8. */
  private static final Pattern ESCAPED_BYTES = Pattern.compile("(?:\\\\u00\\p{XDigit}{2})++");

  private static final Pattern ZONED = Pattern.compile(".*:.*[Z+-].*");

  /**
   * A time and its file's name as deltalake writes them, which means UTC. Spark ends no fraction
   * with a zero, and has {@code .c000} in the names of a partition's files.
   */
  private static final Pattern OF_DELTALAKE =
      Pattern.compile("(?s).*\\.\\d{5}(0\\n.*|\\d\\n.*-c000[^/]*)");

  private static final DateTimeFormatter LOCAL =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSS", Locale.ROOT);
  private static final DateTimeFormatter IN_UTC =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final String table;
  private final List<Column> columns;
  private final ColumnMapping mapping;
  private final Scalars scalars;

  /** The columns of instants, unless the user has named their zone. */
  private final List<Column> needZone;

  /** The files of one partition share its map. */
  private final Map<Action, Map<String, Object>> parsed = new HashMap<>();

  PartitionValues(Snapshot snapshot, Parameters parameters) {
    table = snapshot.table;
    mapping = snapshot.mapping();
    columns =
        columnsOf(snapshot.shape()).stream()
            .sorted(
                Comparator.comparing(one -> snapshot.shape().partitionedBy().indexOf(one.name())))
            .toList();
    // A job that only copies files keeps their partitions' texts.
    needZone =
        parameters.asMap().containsKey(ZONE)
                || parameters.asMap().containsKey(LoggedInput.ONLY_FILES)
            ? List.of()
            : columns.stream().filter(column -> column.kind() == Column.Kind.INSTANT).toList();
    try {
      scalars =
          new Scalars(
              new Parameters(Map.of("input.time-zone", parameters.get(ZONE, "UTC"))),
              Rows.Syntax.JSON);
    } catch (IllegalArgumentException e) {
      throw new InvalidJobException(ZONE + ": " + e.getCause().getMessage(), e);
    }
  }

  private static List<Column> columnsOf(TableShape shape) {
    return shape.columns().stream()
        .filter(column -> shape.partitionedBy().contains(column.name()))
        .toList();
  }

  /** A file's plain values as the log has them. */
  static Map<String, String> texts(
      TableShape shape, ColumnMapping mapping, Map<String, Object> values) {
    Map<String, String> texts = new LinkedHashMap<>();
    for (Column column : columnsOf(shape)) {
      Object value = values.get(column.name());
      texts.put(mapping.stored(column.name()), value == null ? null : text(value, column));
    }
    return texts;
  }

  private static String text(Object value, Column column) {
    if (value instanceof LocalDateTime time) {
      return LOCAL.format(time);
    } else if (value instanceof Instant time) {
      return IN_UTC.format(time);
    }
    return PlainText.of(
        value instanceof BigDecimal number ? number.setScale(column.scale()) : value);
  }

  /** The plain values of a file, by their columns. */
  Map<String, Object> of(Action file) {
    for (Column column : needZone) {
      String time = textIn(file.object("partitionValues"), column);
      if (!time.isEmpty()
          && !ZONED.matcher(time).matches()
          && !OF_DELTALAKE.matcher(time + "\n" + file.text("path")).matches()) {
        throw new InvalidJobException(
            "%s has the partition %s=%s, a time in the zone of its writer, which the log does not tell; name that zone, as in -D %s=UTC"
                .formatted(table, column.name(), time, ZONE));
      }
    }
    try {
      return parsed.computeIfAbsent(file.object("partitionValues"), this::parse);
    } catch (BadValue e) {
      throw new InvalidJobException(
          "the log of %s is damaged at %s, %s".formatted(table, file.text("path"), e.getMessage()),
          e);
    }
  }

  /**
   * Equal for the files that are one partition to every reader. A time without a zone is its twin
   * in UTC only to a reader in that zone.
   */
  List<String> identity(Action file) {
    Map<String, Object> values = of(file);
    List<String> identity = new ArrayList<>(Partitions.key(ColumnNames.of(columns), values));
    for (Column column : columns) {
      if (values.get(column.name()) instanceof Instant
          && !ZONED.matcher(textIn(file.object("partitionValues"), column)).matches()) {
        identity.add(column.name());
      }
    }
    return identity;
  }

  /** The file's partition as a run's account names it. */
  String nameOf(Action file) {
    return columns.stream()
        .map(column -> column.name() + "=" + textIn(file.object("partitionValues"), column))
        .collect(Collectors.joining("/"));
  }

  /** Empty for a missing value. */
  private String textIn(Action texts, Column column) {
    return texts.fields().entrySet().stream()
        .filter(
            one ->
                one.getValue() != null
                    && mapping.stored(column.name()).equalsIgnoreCase(one.getKey().toString()))
        .map(one -> one.getValue().toString())
        .findFirst()
        .orElse("");
  }

  private Map<String, Object> parse(Action texts) {
    Map<String, Object> values = new HashMap<>();
    columns.forEach(column -> values.put(column.name(), parse(textIn(texts, column), column)));
    return values;
  }

  private Object parse(String text, Column column) {
    if (text.isEmpty()) {
      return null;
    } else if (column.kind() == Column.Kind.BYTES) {
      return ESCAPED_BYTES.matcher(text).matches()
          ? HexFormat.of().parseHex(text.replace("\\u00", ""))
          : text.getBytes(UTF_8);
    }
    try {
      Object value = scalars.convert(text, column.kind());
      return value instanceof BigDecimal number && number.scale() < column.scale()
          ? number.setScale(column.scale())
          : value;
    } catch (BadValue e) {
      throw e.in(column.name());
    }
  }
}
