package dev.troupe.mapreduce.formats;

import dev.troupe.mapreduce.task.batch.ColumnVector;
import dev.troupe.mapreduce.task.batch.ColumnVector.Rising;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.Rows;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/** A scalar type, and how a stored number or stored bytes become its plain value. */
public record StoredType(
    Column column, LongFunction<Object> ofNumber, Function<byte[], Object> ofBytes) {
  public static final long MILLIS = 1_000;
  public static final long MICROS = 1_000_000;
  public static final long NANOS = 1_000_000_000;
  public static final long SECONDS_PER_DAY = 86_400;

  public static final StoredType INT = fromNumber(Kind.INT, number -> (int) number);
  public static final StoredType LONG = fromNumber(Kind.LONG, number -> number);
  public static final StoredType DOUBLE = fromNumber(Kind.DOUBLE, Double::longBitsToDouble);
  public static final StoredType DATE = fromNumber(Kind.DATE, (Rising) StoredType::date);
  public static final StoredType STRING = fromBytes(Kind.STRING, Rows::text);
  public static final StoredType BYTES = fromBytes(Kind.BYTES, bytes -> bytes);
  public static final StoredType UUID_TEXT =
      fromBytes(
          Kind.STRING,
          bytes ->
              new UUID(ByteBuffer.wrap(bytes).getLong(), ByteBuffer.wrap(bytes).getLong(Long.BYTES))
                  .toString());

  /** From 1970 to 2059, each made once. Threads may race for them, as dates are immutable. */
  private static final LocalDate[] DAYS = new LocalDate[1 << 15];

  private static LocalDate date(long day) {
    if (day < 0 || day >= DAYS.length) {
      return LocalDate.ofEpochDay(day);
    }
    LocalDate date = DAYS[(int) day];
    if (date == null) {
      date = LocalDate.ofEpochDay(day);
      DAYS[(int) day] = date;
    }
    return date;
  }

  public static StoredType fromNumber(Kind kind, LongFunction<Object> value) {
    return new StoredType(Column.of("", kind), value, null);
  }

  public static StoredType fromBytes(Kind kind, Function<byte[], Object> value) {
    return new StoredType(Column.of("", kind), null, value);
  }

  public static StoredType decimal(int precision, int scale) {
    return new StoredType(
        Column.decimal("", precision, scale),
        new ColumnVector.OfDigits(scale),
        unscaled -> new BigDecimal(new BigInteger(unscaled), scale));
  }

  public static StoredType time(long perSecond) {
    return fromNumber(
        Kind.TIME,
        ticks -> {
          if (ticks < 0 || ticks >= SECONDS_PER_DAY * perSecond) {
            throw new BadValue(
                "it has a time of day such as 24:00, which no LocalTime holds; store it as a string");
          }
          return LocalTime.ofNanoOfDay(ticks * (NANOS / perSecond));
        });
  }

  public static StoredType timestamp(long perSecond, boolean utc) {
    long tick = NANOS / perSecond;
    return fromNumber(
        utc ? Kind.INSTANT : Kind.DATE_TIME,
        (Rising)
            ticks -> {
              Instant instant = Instant.ofEpochSecond(ticks / perSecond, ticks % perSecond * tick);
              return utc ? instant : LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
            });
  }

  public boolean is(Kind kind) {
    return column.kind() == kind;
  }

  /** Whether the stored number is the value itself, or a double's bits. */
  @SuppressWarnings("ReferenceEquality") // Functions have no other equality.
  public boolean isBare() {
    return ofNumber == INT.ofNumber || ofNumber == LONG.ofNumber || ofNumber == DOUBLE.ofNumber;
  }

  /** Whether the stored bytes are a string's, in UTF-8. */
  @SuppressWarnings("ReferenceEquality") // Functions have no other equality.
  public boolean isText() {
    return ofBytes == STRING.ofBytes;
  }

  /** Whether it is Parquet's oldest timestamp, the only one that is stored as bytes. */
  public boolean isInt96() {
    return is(Kind.INSTANT) && ofBytes != null;
  }

  /** Changes each value that is present. */
  public StoredType map(Kind kind, UnaryOperator<Object> change) {
    UnaryOperator<Object> ifPresent = value -> value == null ? null : change.apply(value);
    return new StoredType(
        Column.of("", kind),
        ofNumber == null ? null : number -> ifPresent.apply(ofNumber.apply(number)),
        ofBytes == null ? null : ofBytes.andThen(ifPresent));
  }

  /** For instants that really are local times. Any other type stays. */
  public StoredType asLocal() {
    return is(Kind.INSTANT)
        ? map(Kind.DATE_TIME, time -> LocalDateTime.ofInstant((Instant) time, ZoneOffset.UTC))
        : this;
  }

  /** For local times that really are instants. Any other type stays. */
  public StoredType asInstant() {
    return is(Kind.DATE_TIME)
        ? map(Kind.INSTANT, time -> ((LocalDateTime) time).toInstant(ZoneOffset.UTC))
        : this;
  }
}
