package dev.troupe.mapreduce.delta;

import dev.troupe.mapreduce.formats.parquet.FileStatistics;
import dev.troupe.mapreduce.task.logged.TableShape;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.PlainText;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Writes "Per-file Statistics". deltalake takes a missing bound beside others for null, and then
 * finds no row. So a file has bounds for all its indexed columns, or for none.
 */
final class Statistics {
  private static final String PREFIX = "delta.dataSkippingStringPrefixLength";
  private static final int LAST_YEAR = 9_999;
  private static final DateTimeFormatter LOCAL =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS", Locale.ROOT);

  private final List<Column> indexed;
  private final ColumnMapping mapping;
  private final int maxCharacters;

  Statistics(TableShape table, ColumnMapping mapping, Action properties) {
    this.mapping = mapping;
    indexed = IndexedColumns.of(table, properties);
    maxCharacters =
        Integer.parseInt(properties.textOr(PREFIX, String.valueOf(Integer.MAX_VALUE)).strip());
  }

  String of(FileStatistics file) {
    Map<String, Object> min = new LinkedHashMap<>();
    Map<String, Object> greatest = new LinkedHashMap<>();
    Map<String, Object> missing = new LinkedHashMap<>();
    for (Column column : indexed) {
      FileStatistics.OfColumn own =
          file.columns()
              .getOrDefault(column.name(), new FileStatistics.OfColumn(file.rows(), null, null));
      String name = mapping.stored(column.name());
      missing.put(name, own.missing());
      if (column.kind() != Column.Kind.BYTES && own.missing() < file.rows()) {
        min.put(name, bound(prefix(own.least(), false), 0));
        greatest.put(name, bound(prefix(own.greatest(), true), 999_999));
      }
    }
    return PlainText.json(
        (min.containsValue(null) || greatest.containsValue(null)
                ? Action.of("numRecords", file.rows(), "nullCount", missing)
                : Action.of(
                    "numRecords",
                    file.rows(),
                    "minValues",
                    min,
                    "maxValues",
                    greatest,
                    "nullCount",
                    missing))
            .fields());
  }

  /** A string's prefix is a lower bound, and an upper one once its last character is raised. */
  private Object prefix(Object value, boolean upper) {
    if (!(value instanceof String text) || text.codePointCount(0, text.length()) <= maxCharacters) {
      return value;
    }
    int[] kept = text.codePoints().limit(maxCharacters).toArray();
    if (upper
        && (kept.length == 0
            || !Character.isValidCodePoint(++kept[kept.length - 1])
            || kept[kept.length - 1] == Character.MIN_SURROGATE)) {
      return null;
    }
    return new String(kept, 0, kept.length);
  }

  /** Null if JSON has no form for it. A time is rounded outwards to the log's milliseconds. */
  private static Object bound(Object value, int nanos) {
    if (value instanceof Instant time) {
      Instant rounded = time.plusNanos(nanos).truncatedTo(ChronoUnit.MILLIS);
      return ifUsual(rounded.atOffset(ZoneOffset.UTC).getYear(), rounded);
    } else if (value instanceof LocalDateTime time) {
      return ifUsual(time.plusNanos(nanos).getYear(), LOCAL.format(time.plusNanos(nanos)));
    } else if (value instanceof LocalDate day) {
      return ifUsual(day.getYear(), day);
    } else if (value instanceof Double || value instanceof Float) {
      double number = ((Number) value).doubleValue() + 0.0; // the sum has no negative zero
      return Double.isFinite(number) ? number : null;
    }
    return value;
  }

  private static Object ifUsual(int year, Object bound) {
    return year >= 1 && year <= LAST_YEAR ? bound : null;
  }
}
