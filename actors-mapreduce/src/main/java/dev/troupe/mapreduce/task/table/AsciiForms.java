package dev.troupe.mapreduce.task.table;

import com.fasterxml.jackson.core.io.NumberOutput;
import dev.troupe.mapreduce.task.type.ByteSink;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;

/** Writes the usual numbers and times as bytes, in the forms of {@link PlainText#of}. */
public final class AsciiForms {
  /** No value that it writes is longer. */
  static final int MAX_BYTES = 48;

  /** A long holds every number with so many digits. */
  private static final int MAX_DIGITS = 18;

  private static final int MAX_YEAR = 9999;

  /** In seconds; so far from 1970 an instant has a year of four digits. */
  private static final long CENTURIES = 50_000_000_000L;

  private AsciiForms() {}

  /** Writes nothing and is false for any other value. */
  public static boolean writeNumber(Object value, ByteSink out) {
    if (value instanceof Long || value instanceof Integer) {
      writeWhole(((Number) value).longValue(), out);
    } else if (value instanceof Double number) {
      String text = NumberOutput.toString(number.doubleValue(), true);
      int at = out.reserve(text.length());
      for (int i = 0; i < text.length(); i++) {
        out.array()[at + i] = (byte) text.charAt(i);
      }
    } else if (value instanceof BigDecimal number
        && number.precision() <= MAX_DIGITS
        && number.scale() >= 0
        && number.scale() <= MAX_DIGITS) {
      writeDecimal(number.scaleByPowerOfTen(number.scale()).longValue(), number.scale(), out);
    } else {
      return false;
    }
    return true;
  }

  private static void writeWhole(long number, ByteSink out) {
    int at = out.reserve(MAX_DIGITS + 2);
    out.cutTo(NumberOutput.outputLong(number, out.array(), at));
  }

  private static void writeDecimal(long digits, int scale, ByteSink out) {
    if (digits < 0) {
      out.put('-');
    }
    long unit = 1;
    for (int i = 0; i < scale; i++) {
      unit *= 10;
    }
    writeWhole(Math.abs(digits) / unit, out);
    if (scale > 0) {
      out.put('.');
      writePadded(Math.abs(digits) % unit, scale, out);
    }
  }

  private static void writePadded(long number, int digits, ByteSink out) {
    int at = out.reserve(digits);
    long left = number;
    for (int i = digits - 1; i >= 0; i--, left /= 10) {
      out.array()[at + i] = (byte) ('0' + left % 10);
    }
  }

  /** Writes nothing and is false for any other value. */
  public static boolean writeTime(Object value, ByteSink out) {
    if (value instanceof LocalDate date && isUsual(date)) {
      writeDate(date, out);
    } else if (value instanceof Instant time && Math.abs(time.getEpochSecond()) < CENTURIES) {
      writeBoth(
          LocalDateTime.ofEpochSecond(time.getEpochSecond(), time.getNano(), ZoneOffset.UTC),
          1_000,
          out);
      out.put('Z');
    } else if (value instanceof LocalDateTime time && isUsual(time.toLocalDate())) {
      writeBoth(time, 10, out);
    } else if (value instanceof LocalTime time) {
      writeClock(time, 10, out);
    } else {
      return false;
    }
    return true;
  }

  private static boolean isUsual(LocalDate date) {
    return date.getYear() >= 0 && date.getYear() <= MAX_YEAR;
  }

  private static void writeBoth(LocalDateTime time, int step, ByteSink out) {
    writeDate(time.toLocalDate(), out);
    out.put('T');
    writeClock(time.toLocalTime(), step, out);
  }

  private static void writeDate(LocalDate date, ByteSink out) {
    int at = out.reserve("2026-12-31".length());
    setTwo(date.getYear() / 100, out.array(), at);
    setThree(date.getYear() % 100, date.getMonthValue(), date.getDayOfMonth(), '-', out, at + 2);
  }

  /** Cuts zeros from the fraction, as many at a time as the step has. */
  private static void writeClock(LocalTime time, int step, ByteSink out) {
    int at = out.reserve("23:59:00".length());
    setThree(time.getHour(), time.getMinute(), time.getSecond(), ':', out, at);
    int fraction = time.getNano();
    if (fraction > 0) {
      int digits = 9;
      for (; fraction % step == 0; fraction /= step) {
        digits -= step == 10 ? 1 : 3;
      }
      out.put('.');
      writePadded(fraction, digits, out);
    }
  }

  private static void setThree(int first, int second, int third, char mark, ByteSink out, int at) {
    byte[] bytes = out.array();
    setTwo(first, bytes, at);
    bytes[at + 2] = (byte) mark;
    setTwo(second, bytes, at + 3);
    bytes[at + 5] = (byte) mark;
    setTwo(third, bytes, at + 6);
  }

  private static void setTwo(int digits, byte[] bytes, int at) {
    bytes[at] = (byte) ('0' + digits / 10);
    bytes[at + 1] = (byte) ('0' + digits % 10);
  }
}
