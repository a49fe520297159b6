package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.migration.ValueMarks;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads dates and times from text: in the job's own formats, or with the year first. */
final class TimeParser {
  static final String DATE = "input.date-format";
  static final String TIMESTAMP = "input.timestamp-format";
  private static final String ZONE = "input.time-zone";
  private static final String FIRST_YEAR = "input.first-year";

  /** A quoted text, or the year in fewer than four letters. */
  private static final Pattern SHORT_YEAR =
      Pattern.compile("'[^']*'|(?<![yu])([yu])\\1{0,2}(?!\\1)");

  private static final List<DateTimeFormatter> USUAL =
      List.of(yearFirst("uuuu-M-d"), yearFirst("uuuu/M/d"), DateTimeFormatter.ISO_LOCAL_TIME);

  private final List<DateTimeFormatter> formats = new ArrayList<>();
  private final Optional<ZoneId> zone;

  TimeParser(Parameters parameters) {
    Optional<Integer> first = setting(parameters, FIRST_YEAR, Integer::valueOf);
    setting(parameters, DATE, pattern -> format(pattern, first)).ifPresent(formats::add);
    setting(parameters, TIMESTAMP, pattern -> format(pattern, first)).ifPresent(formats::add);
    formats.addAll(USUAL);
    zone = setting(parameters, ZONE, ZoneId::of);
  }

  private static <T> Optional<T> setting(
      Parameters parameters, String name, Function<String, T> parse) {
    try {
      return Optional.ofNullable(parameters.asMap().get(name)).map(ValueMarks::without).map(parse);
    } catch (IllegalArgumentException | DateTimeException e) {
      throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
    }
  }

  /** Java would read the year 85 as 2085 for {@code yy}, and as the year 85 for {@code y}. */
  private static DateTimeFormatter format(String pattern, Optional<Integer> firstYear) {
    DateTimeFormatterBuilder format = new DateTimeFormatterBuilder().parseCaseInsensitive();
    int done = 0;
    for (Matcher year = SHORT_YEAR.matcher(pattern); year.find(); ) {
      if (year.group(1) == null) {
        continue;
      }
      format.appendPattern(pattern.substring(done, year.start()));
      done = year.end();
      if (year.group().length() != 2) {
        format.appendPattern(year.group(1).repeat(4));
      } else if (firstYear.filter(first -> first >= 1_000).isPresent()) {
        format.appendValueReduced(ChronoField.YEAR, 2, 2, firstYear.get());
      } else {
        throw new IllegalArgumentException(
            "a year of two digits has no century; -D %s=1950, for example, reads it as one from 1950 to 2049"
                .formatted(FIRST_YEAR));
      }
    }
    return strict(
        format.appendPattern(pattern.substring(done)).parseDefaulting(ChronoField.ERA, 1));
  }

  private static DateTimeFormatter yearFirst(String date) {
    return strict(
        new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .appendPattern(date + "[['T'][ ]")
            .append(DateTimeFormatter.ISO_LOCAL_TIME)
            .appendPattern("[ ][XXXXX][X][VV]]"));
  }

  private static DateTimeFormatter strict(DateTimeFormatterBuilder format) {
    return format.toFormatter(Locale.US).withResolverStyle(ResolverStyle.STRICT);
  }

  boolean hasOwnFormats() {
    return formats.size() > USUAL.size();
  }

  /** The plain value of whichever type the text has; null if it is no date or time. */
  Object tryParse(String text) {
    return tryParse(text, formats);
  }

  /** The same, by the formats alone that the job has named. */
  Object tryOwnFormats(String text) {
    return tryParse(text, formats.subList(0, formats.size() - USUAL.size()));
  }

  private static Object tryParse(String text, List<DateTimeFormatter> formats) {
    for (DateTimeFormatter format : formats) {
      ParsePosition position = new ParsePosition(0);
      // Unlike the formatter itself, this throws no exception, which would be slow.
      Object parsed = format.toFormat().parseObject(text, position);
      if (parsed != null && position.getIndex() == text.length()) {
        return plain((TemporalAccessor) parsed);
      }
    }
    return null;
  }

  private static Object plain(TemporalAccessor parsed) {
    if (parsed.isSupported(ChronoField.INSTANT_SECONDS)) {
      return Instant.from(parsed);
    }
    LocalDate date = parsed.query(TemporalQueries.localDate());
    LocalTime time = parsed.query(TemporalQueries.localTime());
    if (time == null) {
      // A pattern with hh but without AM or PM leaves the hour open.
      return parsed.isSupported(ChronoField.HOUR_OF_AMPM) ? null : date;
    }
    if (date == null) {
      return hasPartOfDate(parsed) ? null : time;
    }
    return date.atTime(time);
  }

  /** A pattern without the year, or with YYYY for yyyy, leaves the date open. */
  private static boolean hasPartOfDate(TemporalAccessor parsed) {
    return Stream.of(ChronoField.values())
        .filter(field -> field.isDateBased() && field != ChronoField.ERA)
        .anyMatch(parsed::isSupported);
  }

  Object parse(String text, Column.Kind wanted) {
    Object value = tryParse(text);
    if (value == null) {
      throw BadValue.of(
          text,
          wanted == Column.Kind.DATE
              ? "is no date like 2026-12-31; -D "
                  + DATE
                  + "=d/M/yyyy, for example, names another form"
              : "is no time like 2026-12-31 23:59:00; -D "
                  + TIMESTAMP
                  + "='d/M/yyyy H:mm', for example, names another form");
    }
    return value;
  }

  /** The zone in which this value changes between local time and an instant. */
  ZoneId zoneFor(Object value) {
    return zone.orElseThrow(
        () ->
            BadValue.of(
                value,
                "needs a time zone; name one, as in -D %s=UTC, or declare the column as %s"
                    .formatted(ZONE, value.getClass().getSimpleName())));
  }
}
