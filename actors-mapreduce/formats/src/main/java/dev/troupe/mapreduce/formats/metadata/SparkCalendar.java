package dev.troupe.mapreduce.formats.metadata;

import dev.troupe.mapreduce.formats.StoredType;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.Map;
import java.util.TimeZone;

/**
 * Rebases the dates and instants of Spark 2, and of later versions in their legacy mode. They count
 * as {@code java.util} does: by the Julian calendar before 1582-10-15, and with today's offsets of
 * the zones before 1900. A value keeps what the writer's calendar and clock showed.
 */
public final class SparkCalendar {
  static final String PREFIX = "org.apache.spark.";
  static final String VERSION = PREFIX + "version";

  private static final LocalDate FIRST_GREGORIAN_DAY = LocalDate.of(1582, 10, 15);
  private static final Instant FIRST_AGREED_INSTANT = Instant.parse("1900-01-01T00:00:00Z");

  private final boolean legacy;
  private final boolean legacyInt96;

  /** Null before Spark 3.2. */
  private final String zone;

  /** Takes the metadata of a Parquet or Avro file. */
  public SparkCalendar(Map<String, String> metadata) {
    String version = metadata.getOrDefault(VERSION, "");
    boolean beforeThree = version.matches("[012]\\..*");
    legacy = beforeThree || metadata.containsKey(PREFIX + "legacyDateTime");
    legacyInt96 =
        beforeThree || version.startsWith("3.0.") || metadata.containsKey(PREFIX + "legacyINT96");
    zone = metadata.get(PREFIX + "timeZone");
  }

  public StoredType rebased(StoredType stored) {
    if (stored.is(Kind.DATE) && legacy) {
      return stored.map(Kind.DATE, date -> rebased((LocalDate) date));
    } else if (stored.is(Kind.INSTANT) && (stored.isInt96() ? legacyInt96 : legacy)) {
      return stored.map(Kind.INSTANT, instant -> rebased((Instant) instant));
    }
    return stored;
  }

  private static LocalDate rebased(LocalDate stored) {
    return stored.isBefore(FIRST_GREGORIAN_DAY)
        ? date(
            calendar(stored.atStartOfDay().toInstant(ZoneOffset.UTC), TimeZone.getTimeZone("UTC")))
        : stored;
  }

  private Instant rebased(Instant stored) {
    if (!stored.isBefore(FIRST_AGREED_INSTANT)) {
      return stored;
    } else if (zone == null) {
      throw new BadValue(
          "it has a time before 1900 in Spark's old calendar, but not the writer's time zone;"
              + " write the file again with Spark 3.3 or later");
    }
    // As in Spark, a bare offset such as +05:30 counts as UTC here.
    TimeZone ofWriter = TimeZone.getTimeZone(zone);
    Calendar old = calendar(stored, ofWriter);
    return date(old)
        .atTime(
            old.get(Calendar.HOUR_OF_DAY),
            old.get(Calendar.MINUTE),
            old.get(Calendar.SECOND),
            stored.get(ChronoField.NANO_OF_SECOND))
        .atZone(ofWriter.toZoneId())
        .withLaterOffsetAtOverlap()
        .toInstant();
  }

  private static Calendar calendar(Instant stored, TimeZone zone) {
    Calendar calendar = new GregorianCalendar(zone);
    calendar.setTimeInMillis(stored.toEpochMilli());
    return calendar;
  }

  /** As in Spark, a 29 February that only the Julian calendar has becomes 1 March. */
  private static LocalDate date(Calendar old) {
    int year = old.get(Calendar.YEAR);
    return LocalDate.of(
            old.get(Calendar.ERA) == GregorianCalendar.BC ? 1 - year : year,
            old.get(Calendar.MONTH) + 1,
            1)
        .plusDays(old.get(Calendar.DAY_OF_MONTH) - 1L);
  }
}
