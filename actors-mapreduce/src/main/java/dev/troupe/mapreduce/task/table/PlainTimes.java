package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.task.table.Column.Kind;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.Year;
import java.time.ZoneOffset;

/** The {@link PlainForms} of times: {@code 2026-12-31 23:59:00.5+01:00} and its parts. */
final class PlainTimes {

  private static final int DATE = "2026-12-31".length();
  private static final int TIME = "23:59:00".length();
  private static final int OFFSET = "+01:00".length();
  private static final int MAX_DECIMALS = 9;

  private PlainTimes() {}

  /** Null for another form, or for that of another kind. */
  static Object read(Kind kind, byte[] bytes, int from, int to) {
    if (kind == Kind.DATE) {
      return to - from == DATE ? date(bytes, from) : null;
    } else if (kind == Kind.TIME) {
      return time(bytes, from, to);
    } else if (kind == Kind.DATE_TIME) {
      return dateTime(bytes, from, to);
    } else if (to - from <= DATE + TIME) {
      return null;
    }
    boolean isUtc = bytes[to - 1] == 'Z';
    ZoneOffset offset = isUtc ? ZoneOffset.UTC : offset(bytes, to - OFFSET);
    LocalDateTime local = dateTime(bytes, from, to - (isUtc ? 1 : OFFSET));
    return offset == null || local == null ? null : local.toInstant(offset);
  }

  private static LocalDateTime dateTime(byte[] bytes, int from, int to) {
    if (to - from <= DATE + TIME || (bytes[from + DATE] != 'T' && bytes[from + DATE] != ' ')) {
      return null;
    }
    LocalDate date = date(bytes, from);
    LocalTime time = time(bytes, from + DATE + 1, to);
    return date == null || time == null ? null : LocalDateTime.of(date, time);
  }

  private static LocalDate date(byte[] bytes, int at) {
    int year = number(bytes, at, 4, 9999);
    int month = number(bytes, at + 5, 2, 12);
    int day = number(bytes, at + 8, 2, 31);
    boolean exists =
        year >= 0
            && month > 0
            && day > 0
            && (day <= 28 || day <= Month.of(month).length(Year.isLeap(year)));
    return exists && bytes[at + 4] == '-' && bytes[at + 7] == '-'
        ? LocalDate.of(year, month, day)
        : null;
  }

  private static LocalTime time(byte[] bytes, int at, int to) {
    int decimals = to - at - TIME - 1;
    boolean hasFraction = decimals > 0 && decimals <= MAX_DECIMALS && bytes[at + TIME] == '.';
    if ((to - at != TIME && !hasFraction) || bytes[at + 2] != ':' || bytes[at + 5] != ':') {
      return null;
    }
    int hour = number(bytes, at, 2, 23);
    int minute = number(bytes, at + 3, 2, 59);
    int second = number(bytes, at + 6, 2, 59);
    int nanos = hasFraction ? number(bytes, to - decimals, decimals, Integer.MAX_VALUE) : 0;
    for (int i = decimals; hasFraction && i < MAX_DECIMALS; i++) {
      nanos *= 10;
    }
    return (hour | minute | second | nanos) < 0 ? null : LocalTime.of(hour, minute, second, nanos);
  }

  private static ZoneOffset offset(byte[] bytes, int at) {
    int sign = bytes[at] == '+' ? 1 : bytes[at] == '-' ? -1 : 0;
    int hours = number(bytes, at + 1, 2, 14);
    int minutes = number(bytes, at + 4, 2, 59);
    return sign == 0 || (hours | minutes) < 0 || bytes[at + 3] != ':'
        ? null
        : ZoneOffset.ofHoursMinutes(sign * hours, sign * minutes);
  }

  /** -1 unless so many digits stand here, and are at most {@code max}. */
  private static int number(byte[] bytes, int at, int digits, int max) {
    int number = 0;
    for (int i = at; i < at + digits; i++) {
      if (bytes[i] < '0' || bytes[i] > '9') {
        return -1;
      }
      number = 10 * number + (bytes[i] - '0');
    }
    return number <= max ? number : -1;
  }
}
