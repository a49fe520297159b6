package dev.troupe.aurora.postgres.values;

import static dev.troupe.aurora.types.TimeText.EPOCH;
import static dev.troupe.aurora.types.TimeText.FORM;
import static dev.troupe.aurora.types.TimeText.UTC;
import static java.time.temporal.ChronoUnit.MICROS;

import dev.troupe.aurora.postgres.wire.PgError;
import dev.troupe.aurora.types.SqlType;
import dev.troupe.aurora.types.TimeText;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts dates and times between PostgreSQL's forms and the text that SQLite's functions read.
 */
public final class Temporals {
  private static final LocalDateTime FIRST = LocalDateTime.of(1, 1, 1, 0, 0);
  private static final LocalDateTime LAST = FIRST.withYear(10_000).minus(1, MICROS);

  /** Further spellings that PostgreSQL reads. Go adds the zone's name to its offset. */
  private static final Pattern LOOSE =
      Pattern.compile(
          "(?i)((?<year>\\d{4})[-/](?<month>\\d\\d?)[-/](?<day>\\d\\d?)(T| ++|$))?"
              + "((?<hour>\\d\\d?)(?<rest>:\\d\\d(:\\d\\d(\\.\\d{1,9})?)?)\\d*+)? *+"
              + "(?<zone>Z|UTC|GMT|[a-z]++/[\\w/-]++|[-+][\\d:]++)?((?<=\\d) [a-z]{3,5})?");

  private Temporals() {}

  /** A date or a time in {@code FORM}; empty if the text is none. */
  static Optional<String> respelled(String text, SqlType type) {
    try {
      return Optional.of(FORM.matcher(text).matches() ? text : inForm(text))
          .filter(it -> parse(it, type).isPresent());
    } catch (DateTimeException noSuchDayOrZone) {
      return Optional.empty();
    }
  }

  private static String inForm(String text) {
    Matcher it = LOOSE.matcher(text.strip());
    if (!it.matches()) {
      return "";
    }
    String date =
        it.group("year") == null
            ? ""
            : it.group("year")
                + "-"
                + twoDigits(it.group("month"))
                + "-"
                + twoDigits(it.group("day"));
    String time = it.group("hour") == null ? "" : twoDigits(it.group("hour")) + it.group("rest");
    String zone = it.group("zone");
    if (zone == null || date.isEmpty() || time.isEmpty()) {
      return (date + " " + time).strip();
    }
    ZoneId id = ZoneId.of(zone.contains("/") ? zone : zone.toUpperCase(Locale.ROOT));
    ZoneOffset offset = LocalDateTime.parse(date + "T" + time).atZone(id).getOffset();
    return date + " " + time + zone(-offset.getTotalSeconds());
  }

  private static String twoDigits(String number) {
    return number.length() == 1 ? "0" + number : number;
  }

  /**
   * The text to store for a driver's date or time, and then the others under which rows may have
   * it. SQLite reads no zone behind a date, and none without minutes or with seconds.
   *
   * @param oid the type that the client has named, which may have no zone
   */
  static List<Object> forms(String sent, int oid) {
    Matcher form = FORM.matcher(sent);
    String zone = form.matches() ? form.group("zone") : null;
    if (zone == null) {
      return List.of(sent);
    }
    String local = sent.substring(0, form.start("zone")).strip();
    if (form.group("time") == null
        || (form.group("date") == null && oid != Parameters.TIMETZ)
        || oid == Parameters.TIMESTAMP) {
      return List.of(local, sent);
    } else if (zone.length() > UTC.length()) {
      return List.of(convert(sent, SqlType.TIMESTAMPTZ), sent);
    }
    String stored =
        switch (zone.length()) {
          case 3 -> local + zone + ":00";
          case 5 -> local + zone.substring(0, 3) + ":" + zone.substring(3);
          default -> sent;
        };
    // CURRENT_TIMESTAMP writes UTC without a zone.
    return Stream.<Object>of(stored, sent, zone.equals("+00") ? local : sent).distinct().toList();
  }

  static boolean hasZone(Object value) {
    Matcher form = FORM.matcher(value.toString());
    return form.matches() && form.group("zone") != null;
  }

  /** As PostgreSQL's cast, but that the engine gives a TIMESTAMPTZ the session's zone. */
  public static String convert(String text, SqlType type) {
    TimeText it =
        respelled(text, type)
            .flatMap(TimeText::parse)
            .orElseThrow(
                () -> new PgError("22007", "a " + type + " must be written as in ISO 8601"));
    return type == SqlType.TIMESTAMPTZ && it.zone() != null
        ? TimeText.of(it.utc(ZoneOffset.UTC), type)
        : TimeText.of(it.local(), type == SqlType.TIMESTAMPTZ ? SqlType.TIMESTAMP : type);
  }

  /** A stored value as this type, unless it is none or would lose a part. */
  public static Optional<LocalDateTime> stored(Object value, SqlType type) {
    Optional<TimeText> read = value instanceof String text ? parse(text, type) : Optional.empty();
    return switch (type) {
      case DATE -> read.map(TimeText::local).filter(it -> it.toLocalTime().toNanoOfDay() == 0);
      case TIME -> read.filter(it -> !it.hasDay()).map(TimeText::local);
      default -> read.map(it -> it.hasTime() ? it.utc(ZoneOffset.UTC) : it.local());
    };
  }

  private static Optional<TimeText> parse(String text, SqlType type) {
    return TimeText.parse(text).filter(it -> it.suits(type));
  }

  /** Days for a date, and otherwise microseconds, since the year 2000. */
  public static long binary(LocalDateTime value, SqlType type) {
    Duration since = Duration.between(EPOCH, value);
    return type == SqlType.DATE
        ? since.toDays()
        : since.toSeconds() * 1_000_000 + since.toNanosPart() / 1_000;
  }

  public static String ofBinary(long count, SqlType type) {
    long infinity = type == SqlType.DATE ? Integer.MAX_VALUE : Long.MAX_VALUE;
    if (count == infinity || count == ~infinity) { // asyncpg's form of Python's max and min
      return TimeText.of(count > 0 ? LAST : FIRST, type);
    }
    LocalDateTime value = type == SqlType.DATE ? EPOCH.plusDays(count) : EPOCH.plus(count, MICROS);
    if (value.isBefore(FIRST) || value.isAfter(LAST)) {
      throw new PgError("22008", "SQLite's dates have the years 1 to 9999");
    }
    return TimeText.of(value, type);
  }

  /** A zone as SQLite reads it. */
  static String zone(int secondsWest) {
    return secondsWest == 0 ? UTC : ZoneOffset.ofTotalSeconds(-secondsWest).getId();
  }
}
