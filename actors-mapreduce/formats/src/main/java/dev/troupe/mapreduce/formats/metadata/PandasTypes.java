package dev.troupe.mapreduce.formats.metadata;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.formats.Intervals;
import dev.troupe.mapreduce.formats.StoredType;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.time.Instant;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The types of pandas' columns, for files without Arrow's schema, as fastparquet writes them. */
final class PandasTypes {
  static final String KEY = "pandas";

  private static final int FIRST_YEAR = 1970;
  private static final int QUARTERS = 4;
  private static final long NOT_A_TIME = Long.MIN_VALUE;
  private static final Pattern WITH_UNIT = Pattern.compile("(\\w+)\\[([^,\\]]+).*");
  private static final Map<String, Long> PER_SECOND =
      Map.of("s", 1L, "ms", StoredType.MILLIS, "us", StoredType.MICROS, "ns", StoredType.NANOS);

  private PandasTypes() {}

  static Meaning of(JsonValue note, boolean byFastparquet) {
    Map<String, JsonValue> columns = new HashMap<>();
    for (JsonValue column : note.get("columns").asList()) {
      JsonValue name = column.get(column.get("field_name").isNull() ? "name" : "field_name");
      columns.put(String.valueOf(name.plain()), column);
    }
    return Meaning.ofParts(
        name ->
            columns.containsKey(name)
                ? column(columns.get(name), byFastparquet)
                : Meaning.AS_STORED);
  }

  private static Meaning column(JsonValue column, boolean byFastparquet) {
    Matcher numpy = WITH_UNIT.matcher(String.valueOf(column.get("numpy_type").plain()));
    String type = numpy.matches() ? numpy.group(1) : "";
    String unit = numpy.matches() ? numpy.group(2) : "";
    if (type.equals("period")) {
      return period(unit);
    }
    boolean local =
        "datetime".equals(column.get("pandas_type").plain()) && column.get("metadata").isNull();
    return Meaning.ofScalars(
        stored -> {
          StoredType read = byFastparquet ? ofFastparquet(stored, unit) : stored;
          if (type.equals("timedelta64") && read.is(Kind.LONG) && PER_SECOND.containsKey(unit)) {
            return Intervals.duration(PER_SECOND.get(unit));
          }
          return local ? read.asLocal() : read;
        });
  }

  /** It stores a timedelta as a time of day, and may store NaT as a number. */
  private static StoredType ofFastparquet(StoredType stored, String unit) {
    boolean timedelta = stored.is(Kind.TIME);
    if (!timedelta && !stored.is(Kind.DATE_TIME) && !stored.is(Kind.INSTANT)) {
      return stored;
    } else if (unit.equals("s")
        || (unit.equals("ms") && (timedelta || stored.isInt96()))
        || (unit.equals("us") && stored.isInt96())) {
      throw new BadValue(
          ("fastparquet scales such times wrongly in the unit %s;"
                  + " write them with pyarrow, or after .dt.as_unit('ns')")
              .formatted(unit));
    }
    StoredType type = timedelta ? Intervals.duration(StoredType.MICROS) : stored;
    if (type.isInt96()) {
      Instant missing = Instant.EPOCH.plusNanos(NOT_A_TIME);
      return type.map(Kind.INSTANT, time -> time.equals(missing) ? null : time);
    }
    return StoredType.fromNumber(
        type.column().kind(), ticks -> ticks == NOT_A_TIME ? null : type.ofNumber().apply(ticks));
  }

  /** A period is stored as its number since 1970, and read as pandas prints it. */
  static Meaning period(String frequency) {
    StoredType type =
        switch (frequency) {
          case "D" -> StoredType.DATE;
          case "M" ->
              StoredType.fromNumber(
                  Kind.STRING, months -> YearMonth.of(FIRST_YEAR, 1).plusMonths(months).toString());
          case "Q-DEC" ->
              StoredType.fromNumber(
                  Kind.STRING,
                  quarters ->
                      (FIRST_YEAR + Math.floorDiv(quarters, QUARTERS))
                          + "Q"
                          + (Math.floorMod(quarters, QUARTERS) + 1));
          case "Y-DEC", "A-DEC" ->
              StoredType.fromNumber(Kind.STRING, years -> Long.toString(FIRST_YEAR + years));
          default -> null;
        };
    return type == null
        ? Meaning.refused(
            "pandas' periods of the frequency " + frequency,
            "store them after .dt.to_timestamp() or .astype(str)")
        : Meaning.ofScalars(stored -> stored.is(Kind.LONG) ? type : stored);
  }
}
