package dev.troupe.aurora.expressions;

import dev.troupe.aurora.types.TimeCollation;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The operations of {@link Functions} on stored times. A text that is no time stays as it is. */
final class TimeTexts {
  /** The spellings that PostgreSQL may read as a time, and that would sort far from it. */
  private static final Pattern MISLEADING =
      Pattern.compile(
          "(?is)now|today|tomorrow|yesterday|epoch|\\d{8}|.*\\d ?[ap]m"
              + "|(?!\\d{4}-\\d\\d(-\\d\\d.*)?$|\\d\\d:\\d\\d|-?\\d*\\.?\\d*$).*\\d.*");

  private static final int LONGEST = 80;
  private static final int LAST_YEAR = 9999;

  /** No zone is further from UTC. */
  private static final int ZONE_HOURS = 15;

  private TimeTexts() {}

  static void requireIso(String text) {
    if (text.length() <= LONGEST && MISLEADING.matcher(text).matches()) {
      throw TypedSql.refusal(
          "the time '" + text + "'", "it as in 2024-03-01 09:00:00, or CAST it AS TEXT");
    }
  }

  /** Gives an instant the offset of that zone. A bare date is a day in every zone. */
  static String inZone(String text, String zone, boolean isUtc) {
    Matcher form = TimeCollation.FORM.matcher(text);
    if (!form.matches() || form.group("time") == null || (form.group("zone") == null && !isUtc)) {
      return text;
    }
    return TimeCollation.inUtc(text)
        .map(it -> it.toInstant(ZoneOffset.UTC).atZone(ZoneId.of(zone)))
        .filter(it -> it.getYear() <= LAST_YEAR)
        .map(it -> spelled(it.toLocalDateTime()) + it.getOffset())
        .orElse(text);
  }

  /** Refuses a text that would pass for a time, such as the 30th of February. */
  private static String valid(String text, boolean isDay) {
    Matcher form = TimeCollation.FORM.matcher(text);
    boolean resembles = form.matches() || (isDay && text.matches("(?s)\\d.*"));
    boolean isClock = !isDay && form.matches() && form.group("date") == null;
    String full = isClock ? "2000-01-01 " + text.replaceFirst("^24:00(:00)?$", "00:00") : text;
    if (resembles && TimeCollation.inUtc(full).isEmpty()) {
      throw TypedSql.refusal(
          "storing '" + text.substring(0, Math.min(text.length(), LONGEST)) + "'",
          "a day and hour that exist, as in 2024-03-01 09:00:00, or CAST it AS TEXT");
    }
    return text;
  }

  /**
   * The number is the digits for SECONDS, further hours for EARLIEST and LATEST, and 1 for a DATE
   * or TIME that had no type or for a VALID day.
   */
  static String apply(String operation, String text, int number) {
    String minute = text.substring(0, Math.min(text.length(), "00:00".length()));
    return switch (operation) {
      case "DATE", "TIME" -> part(operation.toLowerCase(Locale.ROOT), text, number == 1);
      case "VALID" -> valid(text, number == 1);
      case "SECONDS" -> rounded(text, number);
      case "EARLIEST_CLOCK" -> minute;
      case "LATEST_CLOCK" -> minute + "~";
      default ->
          TimeCollation.inUtc(text)
              .map(utc -> moved(operation, text, utc, ZONE_HOURS + number))
              .orElse(operation.startsWith("DAYS") ? null : text);
    };
  }

  private static String moved(String operation, String text, LocalDateTime utc, int hours) {
    boolean last = utc.getYear() >= LAST_YEAR;
    return switch (operation) {
      case "TIMESTAMP" -> text.replaceFirst("(?<=.{10}) ?(Z|[-+][\\d:]+)$", "");
      case "EARLIEST" -> spelled(utc.minusHours(hours));
      case "LATEST" -> last ? "~" : utc.plusHours(hours).toString();
      case "DAYS_BEFORE" -> LocalDate.parse(text.substring(0, 10)).minusDays(2).toString();
      case "DAYS_AFTER" ->
          last ? "~" : LocalDate.parse(text.substring(0, 10)).plusDays(3).toString();
      case "WITH_UTC" ->
          text.lastIndexOf('-') > 10 || text.contains("+") ? spelled(utc) + "+00:00" : text;
      default -> spelled(utc);
    };
  }

  private static String spelled(LocalDateTime time) {
    return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time).replace('T', ' ');
  }

  private static String part(String name, String text, boolean untyped) {
    Matcher form = TimeCollation.FORM.matcher(text);
    if (form.matches()) {
      return form.group("date") == null || form.group("time") == null ? text : form.group(name);
    } else if (untyped) {
      requireIso(text);
    }
    return text;
  }

  /** Keeps the zone and the spelling. */
  private static String rounded(String text, int digits) {
    Matcher form = TimeCollation.FORM.matcher(text);
    String time = form.matches() ? form.group("time") : null;
    if (time == null || digits < 0 || time.length() <= "00:00:00.".length() + digits) {
      return text;
    }
    boolean hasDay = form.group("date") != null;
    long unit = (long) Math.pow(10, 9 - digits);
    return TimeCollation.inUtc((hasDay ? form.group("date") : "2000-01-01") + " " + time)
        .map(it -> it.plusNanos(unit / 2))
        .map(it -> spelled(it.minusNanos(it.toLocalTime().toNanoOfDay() % unit)))
        .map(
            it ->
                hasDay
                    ? it.replace(' ', text.charAt(10) == 'T' ? 'T' : ' ')
                    : it.replace("02 00:", "01 24:").substring(11))
        .map(it -> it + text.substring(form.end("time")))
        .orElse(text);
  }
}
