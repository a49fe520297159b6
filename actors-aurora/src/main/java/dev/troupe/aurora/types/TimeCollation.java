package dev.troupe.aurora.types;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The collations that compare timestamps by their time, and all other text by its bytes. */
public enum TimeCollation {
  /** A timestamp without a zone is in UTC. */
  TROUPE_TIME_UTC,
  /** A timestamp without a zone is in that of the other one. */
  TROUPE_TIME_LOCAL,
  /**
   * As the local one, but the statement fails if a time of SQLite's clock sorts otherwise in UTC.
   */
  TROUPE_TIME_CHECKED,
  /** For a column of text: by the bytes, but the statement fails if the times sort otherwise. */
  TROUPE_TIME_TEXT,
  /** For times without a date, whose seconds may be left out. */
  TROUPE_TIME_OF_DAY;

  /** The start of all names. */
  public static final String PREFIX = "TROUPE_TIME_";

  /** A date, a time or both, as drivers write them. */
  public static final Pattern FORM =
      Pattern.compile(
          "(?=\\d)(?<date>\\d{4}-\\d\\d-\\d\\d)?[ T]?(?<time>\\d\\d:\\d\\d(:\\d\\d(\\.\\d{1,9})?)?)?"
              + " ?(?<zone>Z|[-+]\\d\\d(:?\\d\\d){0,2})?");

  /** The forms of CURRENT_TIMESTAMP and datetime(). */
  private static final Pattern CLOCK = Pattern.compile(".{10} ..:..:..(\\.\\d{3})?");

  private static final String MIDNIGHT = "00:00:00.000000000";

  private record Timestamp(LocalDateTime local, ZoneOffset zone) {
    LocalDateTime utc() {
      return zone == null ? local : local.minusSeconds(zone.getTotalSeconds());
    }
  }

  /** The clause that follows an operand. */
  public String clause() {
    return " COLLATE " + name();
  }

  /** Compares two texts in UTF-8, and reports a time whose reading decides the order. */
  int compare(byte[] left, byte[] right, Consumer<String> onAmbiguous) {
    if (areSpelledAlike(left, right)) {
      return Arrays.compareUnsigned(left, right);
    } else if (this == TROUPE_TIME_OF_DAY) {
      return compareClocks(left, right);
    }
    Timestamp one = parse(left);
    Timestamp other = parse(right);
    if (one == null || other == null) {
      return Arrays.compareUnsigned(left, right);
    }
    int inUtc = one.utc().compareTo(other.utc());
    if (this == TROUPE_TIME_TEXT) {
      int asText = Arrays.compareUnsigned(left, right);
      if (Integer.signum(asText) != Integer.signum(inUtc)) {
        onAmbiguous.accept(
            new String(left, ISO_8859_1) + "' and '" + new String(right, ISO_8859_1));
      }
      return asText;
    } else if (this == TROUPE_TIME_UTC || (one.zone() != null && other.zone() != null)) {
      return inUtc;
    }
    int local = one.local().compareTo(other.local());
    if (this == TROUPE_TIME_CHECKED && Integer.signum(local) != Integer.signum(inUtc)) {
      String withoutZone = new String(one.zone() == null ? left : right, ISO_8859_1);
      if (CLOCK.matcher(withoutZone).matches()) {
        onAmbiguous.accept(withoutZone);
      }
    }
    return local;
  }

  /** Whether they differ only in digits before their zone, as most times of one column do. */
  private static boolean areSpelledAlike(byte[] left, byte[] right) {
    boolean alike = left.length == right.length;
    boolean inZone = false;
    for (int i = 0; alike && i < left.length; i++) {
      inZone |=
          (i >= "2000-01-01".length() || (i > 2 && left[2] == ':'))
              && (left[i] == '+' || left[i] == '-');
      alike =
          left[i] == right[i]
              || (!inZone && Character.isDigit(left[i]) && Character.isDigit(right[i]));
    }
    return alike;
  }

  /** Two times with zones go by UTC, and then from east to west, as PostgreSQL's TIMETZ does. */
  private static int compareClocks(byte[] left, byte[] right) {
    Timestamp one = onOneDay(left);
    Timestamp other = one == null || one.zone() == null ? null : onOneDay(right);
    if (other == null || other.zone() == null) {
      return padded(left).compareTo(padded(right));
    }
    int inUtc = one.utc().compareTo(other.utc());
    return inUtc != 0 ? inUtc : one.zone().compareTo(other.zone());
  }

  private static Timestamp onOneDay(byte[] clock) {
    return parse(("2000-01-01 " + new String(clock, ISO_8859_1)).getBytes(ISO_8859_1));
  }

  private static String padded(byte[] clock) {
    String text = new String(clock, ISO_8859_1);
    Matcher form = FORM.matcher(text);
    String time = form.matches() ? form.group("time") : null;
    return time == null ? text : time + MIDNIGHT.substring(time.length());
  }

  /** The time of a date or a timestamp, taking one without a zone for UTC; empty for other text. */
  public static Optional<LocalDateTime> inUtc(String text) {
    return Optional.ofNullable(parse(text.getBytes(ISO_8859_1))).map(Timestamp::utc);
  }

  private static Timestamp parse(byte[] text) {
    Matcher form = FORM.matcher(new String(text, ISO_8859_1));
    if (!form.matches() || form.group("date") == null) {
      return null;
    }
    String time = form.group("time");
    String zone = form.group("zone");
    try {
      LocalDate day = day(form.group("date"));
      return time == null
          ? new Timestamp(day.atStartOfDay(), null)
          : new Timestamp(day.atTime(time(time)), zone == null ? null : ZoneOffset.of(zone));
    } catch (DateTimeException noSuchDay) {
      return null;
    }
  }

  /** This runs for each row, for which a DateTimeFormatter is too slow. */
  private static LocalDate day(String text) {
    return LocalDate.of(number(text, 0, 4), number(text, 5, 7), number(text, 8, 10));
  }

  private static LocalTime time(String text) {
    String full = text + MIDNIGHT.substring(text.length());
    return LocalTime.of(
        number(full, 0, 2), number(full, 3, 5), number(full, 6, 8), number(full, 9, 18));
  }

  private static int number(String text, int start, int end) {
    return Integer.parseInt(text, start, end, 10);
  }
}
