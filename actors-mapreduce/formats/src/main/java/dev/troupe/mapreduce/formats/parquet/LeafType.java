package dev.troupe.mapreduce.formats.parquet;

import dev.troupe.mapreduce.formats.Intervals;
import dev.troupe.mapreduce.formats.StoredType;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.TimeUnit;
import org.apache.parquet.format.Type;

/** Finds what a leaf's stored values mean, from its logical type or the older converted type. */
final class LeafType {
  private static final long JULIAN_DAY_OF_EPOCH = 2_440_588;

  private LeafType() {}

  static StoredType of(SchemaElement leaf) {
    LogicalType logical = leaf.isSetLogicalType() ? leaf.logicalType : new LogicalType();
    if (logical.isSetDECIMAL()) {
      return StoredType.decimal(logical.getDECIMAL().precision, logical.getDECIMAL().scale);
    } else if (logical.isSetTIMESTAMP()) {
      return StoredType.timestamp(
          perSecond(logical.getTIMESTAMP().unit), logical.getTIMESTAMP().isAdjustedToUTC);
    } else if (logical.isSetTIME()) {
      return StoredType.time(perSecond(logical.getTIME().unit));
    } else if (logical.isSetDATE()) {
      return StoredType.DATE;
    } else if (logical.isSetSTRING() || logical.isSetENUM() || logical.isSetJSON()) {
      return StoredType.STRING;
    } else if (logical.isSetUUID()) {
      return StoredType.UUID_TEXT;
    } else if (logical.isSetFLOAT16()) {
      return StoredType.fromBytes(Kind.FLOAT, LeafType::half);
    } else if (logical.isSetUNKNOWN()) {
      return StoredType.fromBytes(Kind.UNKNOWN, bytes -> null);
    } else if (logical.isSetINTEGER() && !logical.getINTEGER().isSigned) {
      return unsigned(leaf.type);
    }
    return leaf.isSetConverted_type() ? converted(leaf) : physical(leaf.type);
  }

  private static StoredType converted(SchemaElement leaf) {
    return switch (leaf.converted_type) {
      case UTF8, ENUM, JSON -> StoredType.STRING;
      case DECIMAL -> StoredType.decimal(leaf.precision, leaf.scale);
      case DATE -> StoredType.DATE;
      case TIME_MILLIS -> StoredType.time(StoredType.MILLIS);
      case TIME_MICROS -> StoredType.time(StoredType.MICROS);
      case TIMESTAMP_MILLIS -> StoredType.timestamp(StoredType.MILLIS, true);
      case TIMESTAMP_MICROS -> StoredType.timestamp(StoredType.MICROS, true);
      case INTERVAL -> Intervals.MONTHS_DAYS_MILLIS;
      case UINT_32, UINT_64 -> unsigned(leaf.type);
      default -> physical(leaf.type);
    };
  }

  private static StoredType physical(Type type) {
    return switch (type) {
      case BOOLEAN -> StoredType.fromNumber(Kind.BOOLEAN, bit -> bit != 0);
      case INT32 -> StoredType.INT;
      case INT64 -> StoredType.LONG;
      case FLOAT -> StoredType.fromNumber(Kind.FLOAT, bits -> Float.intBitsToFloat((int) bits));
      case DOUBLE -> StoredType.DOUBLE;
      case INT96 -> StoredType.fromBytes(Kind.INSTANT, LeafType::int96);
      case BYTE_ARRAY, FIXED_LEN_BYTE_ARRAY -> StoredType.BYTES;
    };
  }

  private static StoredType unsigned(Type type) {
    return type == Type.INT32
        ? StoredType.fromNumber(Kind.LONG, bits -> Integer.toUnsignedLong((int) bits))
        : new StoredType(
            Column.decimal("", 20, 0), bits -> new BigDecimal(Long.toUnsignedString(bits)), null);
  }

  private static long perSecond(TimeUnit unit) {
    return unit.isSetMILLIS()
        ? StoredType.MILLIS
        : unit.isSetMICROS() ? StoredType.MICROS : StoredType.NANOS;
  }

  private static Instant int96(byte[] bytes) {
    ByteBuffer time = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    long days = time.getInt(Long.BYTES) - JULIAN_DAY_OF_EPOCH;
    long nanos = time.getLong(0);
    // Spark's microseconds overflow for the farthest years, and the same overflow brings them back.
    long micros = days * StoredType.SECONDS_PER_DAY * StoredType.MICROS + nanos / 1_000;
    return Instant.ofEpochSecond(
        micros / StoredType.MICROS, micros % StoredType.MICROS * 1_000 + nanos % 1_000);
  }

  /** IEEE 754's binary16, which the JDK converts only from version 20 on. */
  private static float half(byte[] bytes) {
    int exponent = (bytes[1] >> 2) & 31;
    int fraction = ((bytes[1] & 3) << 8) | (bytes[0] & 0xff);
    float size =
        switch (exponent) {
          case 0 -> Math.scalb((float) fraction, -24);
          case 31 -> fraction == 0 ? Float.POSITIVE_INFINITY : Float.NaN;
          default -> Math.scalb((float) (fraction + 1024), exponent - 25);
        };
    return bytes[1] < 0 ? -size : size;
  }
}
