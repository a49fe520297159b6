package dev.troupe.mapreduce.formats;

import dev.troupe.mapreduce.task.table.Column.Kind;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.time.Period;

/** Reads lengths of time as strings of ISO 8601, since a bare number would lose its unit. */
public final class Intervals {
  public static final StoredType MONTHS =
      StoredType.fromNumber(
          Kind.STRING,
          months ->
              (months < 0 ? "-" : "")
                  + Period.ofMonths(Math.toIntExact(Math.abs(months))).normalized());

  /** Parquet's interval and Avro's duration. */
  public static final StoredType MONTHS_DAYS_MILLIS =
      StoredType.fromBytes(Kind.STRING, Intervals::monthsDaysMillis);

  private Intervals() {}

  public static StoredType duration(long perSecond) {
    return StoredType.fromNumber(
        Kind.STRING,
        ticks ->
            (ticks < 0 ? "-" : "")
                + Duration.ofSeconds(
                        ticks / perSecond, ticks % perSecond * (StoredType.NANOS / perSecond))
                    .abs());
  }

  private static String monthsDaysMillis(byte[] bytes) {
    ByteBuffer parts = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    // The format says unsigned, but DataFusion stores negative ones, and nobody millions of years.
    int months = parts.getInt();
    int days = parts.getInt();
    Duration time = Duration.ofMillis(Integer.toUnsignedLong(parts.getInt()));
    return "P" + months + "M" + days + "D" + time.toString().substring("P".length());
  }
}
