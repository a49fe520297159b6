package dev.troupe.aurora.types;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A date, a time or both, as somebody has written them in ISO 8601.
 *
 * @param local lies on {@link #EPOCH} without a day, and at midnight without a time
 * @param zone null if none is written
 */
public record TimeText(LocalDateTime local, ZoneOffset zone, boolean hasDay, boolean hasTime) {
  /** The spellings that drivers use. */
  public static final Pattern FORM =
      Pattern.compile(
          "(?=\\d)(?<date>\\d{4}-\\d\\d-\\d\\d)?[ T]?(?<time>\\d\\d:\\d\\d(:\\d\\d(\\.\\d{1,9})?)?)?"
              + " ?(?<zone>Z|[-+]\\d\\d(:?\\d\\d){0,2})?");

  /** PostgreSQL counts from here. */
  public static final LocalDateTime EPOCH = LocalDateTime.of(2000, 1, 1, 0, 0);

  /** Ends the stored text of a TIMESTAMPTZ. It sorts before the point of a fraction. */
  public static final String UTC = "+00:00";

  /** A column's default that writes the time in UTC. */
  public static final Pattern UTC_NOW =
      Pattern.compile("(?is)(?!.*localtime).*(current_timestamp|'now'|datetime\\().*");

  private static final String MIDNIGHT = "00:00:00.000000000";

  /** Empty for any other text, and for a day or hour that does not exist. */
  public static Optional<TimeText> parse(String text) {
    Matcher form = FORM.matcher(text);
    if (!form.matches()) {
      return Optional.empty();
    }
    String date = form.group("date");
    String time = form.group("time");
    String zone = form.group("zone");
    String full = time == null ? MIDNIGHT : time + MIDNIGHT.substring(time.length());
    boolean endsDay = date != null && full.equals("24" + MIDNIGHT.substring(2));
    try {
      LocalDate day = date == null ? EPOCH.toLocalDate() : day(date);
      return Optional.of(
          new TimeText(
              endsDay ? day.plusDays(1).atStartOfDay() : day.atTime(time(full)),
              zone == null ? null : ZoneOffset.of(zone),
              date != null,
              time != null));
    } catch (DateTimeException noSuchDay) {
      return Optional.empty();
    }
  }

  /** This runs for each row, for which a DateTimeFormatter is too slow. */
  private static LocalDate day(String text) {
    return LocalDate.of(number(text, 0, 4), number(text, 5, 7), number(text, 8, 10));
  }

  private static LocalTime time(String text) {
    return LocalTime.of(
        number(text, 0, 2), number(text, 3, 5), number(text, 6, 8), number(text, 9, 18));
  }

  private static int number(String text, int start, int end) {
    return Integer.parseInt(text, start, end, 10);
  }

  /** Whether it has the part that a value of this type needs. */
  public boolean suits(SqlType type) {
    return type == SqlType.TIME ? hasTime : hasDay;
  }

  /** Its moment in UTC. Of an hour that a zone has twice, PostgreSQL takes the later. */
  public LocalDateTime utc(ZoneId otherwise) {
    return LocalDateTime.ofInstant(
        local.atZone(zone == null ? otherwise : zone).withLaterOffsetAtOverlap().toInstant(),
        ZoneOffset.UTC);
  }

  /** The one spelling of a value, in which the order of texts is that of times. */
  public static String of(LocalDateTime value, SqlType type) {
    String time = DateTimeFormatter.ISO_LOCAL_TIME.format(value);
    return switch (type) {
      case DATE -> value.toLocalDate().toString();
      case TIME -> time;
      default -> value.toLocalDate() + " " + time + (type == SqlType.TIMESTAMPTZ ? UTC : "");
    };
  }
}
