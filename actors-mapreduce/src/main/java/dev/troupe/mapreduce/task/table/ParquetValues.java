package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.type.RecordAccess;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The limits of the times and decimals in the Parquet that jobs write. */
public final class ParquetValues {

  public static final String TIMESTAMPS = "output.timestamps";

  private static final String ADVICE =
      "cut it with truncatedTo(ChronoUnit.MICROS), or all times with -D output.timestamps=truncated";

  /** Continues a sentence that begins with a time that is being written. */
  public static final String NANOSECONDS =
      "has nanoseconds, but Spark and Delta Lake hold only microseconds; " + ADVICE;

  private ParquetValues() {}

  /** Whether the output's times are cut to microseconds. */
  public static boolean truncates(Parameters parameters) {
    return parameters.get(TIMESTAMPS, "").equals("truncated");
  }

  /** Whether it is a time that microseconds do not hold. */
  public static boolean hasNanoseconds(Object value) {
    return (value instanceof Instant
            || value instanceof LocalDateTime
            || value instanceof LocalTime)
        && ((Temporal) value).get(ChronoField.NANO_OF_SECOND) % 1_000 != 0;
  }

  /** A row, or a value of any column, with all its times cut to microseconds. */
  public static Object truncated(Object value) {
    if (hasNanoseconds(value)) {
      Temporal time = (Temporal) value;
      return time.with(ChronoField.MICRO_OF_SECOND, time.get(ChronoField.MICRO_OF_SECOND));
    } else if (value instanceof Object[] row) {
      return Arrays.stream(row).map(ParquetValues::truncated).toArray();
    } else if (value instanceof List<?> list) {
      return list.stream().map(ParquetValues::truncated).toList();
    } else if (value instanceof Optional<?> optional) {
      return optional.map(ParquetValues::truncated);
    } else if (value instanceof Map<?, ?> map) {
      Map<Object, Object> cut = new LinkedHashMap<>();
      map.forEach((key, own) -> cut.put(truncated(key), truncated(own)));
      if (cut.size() < map.size()) {
        throw BadValue.of(value, "has keys that differ only in their nanoseconds");
      }
      return cut;
    } else if (value instanceof Record) {
      RecordAccess access = RecordAccess.of(value.getClass());
      Object[] components = new Object[access.size()];
      Arrays.setAll(components, i -> access.get(value, i));
      Object[] cut = (Object[]) truncated(components);
      return Arrays.equals(cut, components) ? value : access.make(cut);
    }
    return value;
  }

  /** Throws a {@link BadValue} if the column would round the number, or has too few digits. */
  public static void checkDecimal(BigDecimal number, Column column) {
    if (!column.holds(number)) {
      throw BadValue.of(
          number,
          "does not fit decimal(%s, %s); round it, or give the record's component another @Decimal"
              .formatted(column.precision(), column.scale()));
    }
  }

  /**
   * Throws a {@link BadValue} as the writer would, for a unit test that lacks the writer's module.
   *
   * @param nanos whether the file holds nanoseconds
   */
  public static void check(Object plain, Column column, boolean nanos) {
    if (plain instanceof BigDecimal number) {
      try {
        checkDecimal(number, column);
      } catch (BadValue e) {
        throw e.in(column.name());
      }
    } else if (!nanos && hasNanoseconds(plain) && !(plain instanceof LocalTime)) {
      throw BadValue.of(plain, NANOSECONDS).in(column.name());
    } else if (plain instanceof List<?> list) {
      list.forEach(element -> check(element, column.child(0), nanos));
    } else if (plain instanceof Map<?, ?> map && column.kind() == Column.Kind.MAP) {
      map.keySet().forEach(key -> check(key, column.child(0), nanos));
      map.values().forEach(own -> check(own, column.child(1), nanos));
    } else if (plain instanceof Map<?, ?> fields) {
      column.children().forEach(field -> check(fields.get(field.name()), field, nanos));
    }
  }
}
