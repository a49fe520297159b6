package dev.troupe.aurora.expressions;

import static java.time.ZoneOffset.UTC;

import dev.troupe.aurora.types.SqlType;
import dev.troupe.aurora.types.TimeText;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The operations of {@link Functions} on times. A text that is no time stays as it is. */
final class TimeTexts {
  /** The spellings that PostgreSQL may read as a time, and that would sort far from it. */
  private static final Pattern MISLEADING =
      Pattern.compile(
          "(?is)now|today|tomorrow|yesterday|epoch|-?infinity|\\d{8}|.*\\d ?[ap]m"
              + "|(?!\\d{4}-\\d\\d$|-?\\d*\\.?\\d*$).*\\d.*");

  private static final int LAST_YEAR = 9999;
  private static final int MICROSECONDS = 6;

  /** No zone is further from UTC. */
  private static final int ZONE_HOURS = 15;

  private TimeTexts() {}

  /**
   * The operation is a type to convert to, or one of the further ones below.
   *
   * @param zone for a text without one; the digits for SECONDS
   */
  static String apply(String operation, String text, String zone) {
    Optional<TimeText> read = TimeText.parse(text);
    if (operation.equals("VALID") || operation.equals("ISO") || operation.equals("STRICT")) {
      boolean resembles = operation.equals("VALID") && text.matches("\\d{4}-\\d\\d");
      if (read.isEmpty()
          && (resembles || operation.equals("STRICT") || MISLEADING.matcher(text).matches())) {
        throw TypedSql.refusal(
            "the time '" + text.substring(0, Math.min(text.length(), 40)) + "'",
            "a day and hour that exist, as in 2024-03-01 09:00:00, or CAST it AS TEXT");
      }
      return text;
    }
    return read.map(it -> apply(operation, it, text, zone))
        .orElse(operation.matches("DAYS.*|STARTS") ? null : text);
  }

  private static String apply(String operation, TimeText it, String text, String zone) {
    LocalDateTime local = it.local();
    boolean last = local.getYear() >= LAST_YEAR;
    return switch (operation) {
      case "DATE", "TIME", "TIMESTAMP", "WRITTEN" -> {
        SqlType type = operation.equals("WRITTEN") ? SqlType.TIMESTAMP : SqlType.valueOf(operation);
        yield it.suits(type) ? spelled(local, type, MICROSECONDS) : text;
      }
      case "DAY" -> it.hasTime() ? apply("DATE", it, text, zone) : text;
      case "TIMESTAMPTZ" ->
          it.hasDay() ? spelled(it.utc(ZoneId.of(zone)), SqlType.TIMESTAMPTZ, MICROSECONDS) : text;
      case "ZONED" -> {
        if (it.zone() == null) {
          throw TypedSql.refusal(
              "the stored time '" + text + "', which has no zone,",
              "SET stored_time_zone = utc if CURRENT_TIMESTAMP wrote it, or else = local");
        }
        yield text;
      }
      case "IN_ZONE" -> {
        if (it.zone() != null && !ZoneId.of(zone).getRules().isValidOffset(local, it.zone())) {
          throw TypedSql.refusal(
              "the TIMESTAMP '" + text + "', whose offset is not the session's, as a TIMESTAMPTZ",
              "SET stored_time_zone = utc to keep its moment, or = local to ignore its offset");
        }
        yield text;
      }
      case "LOCAL" -> {
        ZoneId there = ZoneId.of(zone);
        yield spelled(
            LocalDateTime.ofInstant(it.utc(UTC).toInstant(UTC), there),
            SqlType.TIMESTAMP,
            MICROSECONDS);
      }
      case "SECONDS" ->
          spelled(
              it.utc(UTC),
              !it.hasDay()
                  ? SqlType.TIME
                  : it.zone() == null ? SqlType.TIMESTAMP : SqlType.TIMESTAMPTZ,
              Math.min(Integer.parseInt(zone), MICROSECONDS));
      case "EARLIEST" ->
          it.hasDay()
              ? TimeText.of(local.minusHours(ZONE_HOURS), SqlType.TIMESTAMP)
              : text.substring(0, "00:00".length());
      case "LATEST" ->
          !it.hasDay()
              ? text.substring(0, "00:00".length()) + "~"
              : last ? "~" : local.plusHours(ZONE_HOURS).toString();
      case "DAYS_BEFORE" -> local.toLocalDate().minusDays(2).toString();
      case "DAYS_AFTER" -> last ? "~" : local.toLocalDate().plusDays(3).toString();
      case "STARTS" -> starts(it);
      default -> throw Functions.failure("no such function: " + operation);
    };
  }

  private static String spelled(LocalDateTime time, SqlType type, int digits) {
    long unit = (long) Math.pow(10, 9 - digits);
    // PostgreSQL rounds a half away from its epoch.
    LocalDateTime up = time.plusNanos((unit - (time.isBefore(TimeText.EPOCH) ? 1 : 0)) / 2);
    LocalDateTime rounded =
        type == SqlType.DATE ? time : up.minusNanos(up.toLocalTime().toNanoOfDay() % unit);
    if (rounded.getYear() > LAST_YEAR
        || rounded.getYear() < 0
        || (type == SqlType.TIME && rounded.getDayOfYear() != time.getDayOfYear())) {
      throw TypedSql.refusal(
          "the time " + time, "a year up to 9999 in UTC, and a time of day before 24:00");
    }
    return TimeText.of(rounded, type);
  }

  /** A JSON array with the beginnings of all spellings of a value, in any zone if it has one. */
  private static String starts(TimeText it) {
    int quarters = it.zone() == null ? 0 : 4 * ZONE_HOURS;
    return IntStream.rangeClosed(-quarters, quarters)
        .mapToObj(quarter -> it.utc(UTC).withNano(0).plusMinutes(15L * quarter).toString())
        .flatMap(
            text ->
                it.hasDay()
                    ? Stream.of(text.replace("T00:00", text.length() > 16 ? "T00:00" : ""))
                        .flatMap(own -> Stream.of(own, own.replace('T', ' ')))
                    : Stream.of(text.substring("2000-01-01T".length())))
        .collect(Collectors.joining("\",\"", "[\"", "\"]"));
  }
}
