package dev.troupe.mapreduce.task.type;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;

/** Dates and times, from the earliest to the latest. */
final class TimeCodecs {
  private TimeCodecs() {}

  /** {@code LocalDate}, by its fields, which saves the calendar's arithmetic. */
  static final class OfDate implements Codec<LocalDate> {
    private static final long BASE_YEAR = 1970;

    @Override
    public void write(LocalDate value, ByteSink out) {
      WholeNumbers.write(
          ((value.getYear() - BASE_YEAR) << 9)
              | (value.getMonthValue() << 5)
              | value.getDayOfMonth(),
          out);
    }

    @Override
    public LocalDate read(ByteSource in) {
      long fields = WholeNumbers.read(in);
      return LocalDate.of(
          (int) ((fields >> 9) + BASE_YEAR), (int) (fields >> 5) & 15, (int) fields & 31);
    }

    @Override
    public String name() {
      return "LocalDate";
    }
  }

  /** {@code LocalTime}. */
  static final class OfTime implements Codec<LocalTime> {
    @Override
    public void write(LocalTime value, ByteSink out) {
      WholeNumbers.write(value.toNanoOfDay(), out);
    }

    @Override
    public LocalTime read(ByteSource in) {
      return LocalTime.ofNanoOfDay(WholeNumbers.read(in));
    }

    @Override
    public String name() {
      return "LocalTime";
    }
  }

  /** {@code LocalDateTime}. */
  static final class OfDateTime implements Codec<LocalDateTime> {
    private final OfDate date = new OfDate();
    private final OfTime time = new OfTime();

    @Override
    public void write(LocalDateTime value, ByteSink out) {
      date.write(value.toLocalDate(), out);
      time.write(value.toLocalTime(), out);
    }

    @Override
    public LocalDateTime read(ByteSource in) {
      return LocalDateTime.of(date.read(in), time.read(in));
    }

    @Override
    public String name() {
      return "LocalDateTime";
    }
  }

  /** {@code Instant}. */
  static final class OfInstant implements Codec<Instant> {
    @Override
    public void write(Instant value, ByteSink out) {
      WholeNumbers.write(value.getEpochSecond(), out);
      WholeNumbers.write(value.getNano(), out);
    }

    @Override
    public Instant read(ByteSource in) {
      return Instant.ofEpochSecond(WholeNumbers.read(in), WholeNumbers.read(in));
    }

    @Override
    public String name() {
      return "Instant";
    }
  }
}
