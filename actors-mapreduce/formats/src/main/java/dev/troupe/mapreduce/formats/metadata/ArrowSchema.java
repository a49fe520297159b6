package dev.troupe.mapreduce.formats.metadata;

import dev.troupe.mapreduce.formats.Intervals;
import dev.troupe.mapreduce.formats.StoredType;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.LocalDate;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntFunction;
import org.apache.arrow.flatbuf.Date;
import org.apache.arrow.flatbuf.DateUnit;
import org.apache.arrow.flatbuf.Duration;
import org.apache.arrow.flatbuf.Field;
import org.apache.arrow.flatbuf.Int;
import org.apache.arrow.flatbuf.Message;
import org.apache.arrow.flatbuf.Schema;
import org.apache.arrow.flatbuf.Time;
import org.apache.arrow.flatbuf.TimeUnit;
import org.apache.arrow.flatbuf.Timestamp;
import org.apache.arrow.flatbuf.Type;

/** The types that pyarrow, polars and other users of Arrow had before they wrote Parquet. */
final class ArrowSchema {
  static final String KEY = "ARROW:schema";

  static final int CONTINUATION = -1;
  private static final long MILLIS_PER_DAY = 86_400_000;
  private static final int WIDE_BITS = 128;
  private static final int WIDE_DIGITS = 39;

  private ArrowSchema() {}

  static Meaning parse(String note) {
    Schema schema = schema(note);
    return record(schema.fieldsLength(), schema::fields);
  }

  /** Takes a message of Arrow's IPC format, in Base64. */
  static Schema schema(String note) {
    ByteBuffer bytes =
        ByteBuffer.wrap(Base64.getDecoder().decode(note)).order(ByteOrder.LITTLE_ENDIAN);
    // Before Arrow 0.15 the length stood first.
    bytes.position(bytes.getInt(0) == CONTINUATION ? 2 * Integer.BYTES : Integer.BYTES);
    return (Schema) Message.getRootAsMessage(bytes).header(new Schema());
  }

  private static Meaning record(int count, IntFunction<Field> field) {
    Map<String, Field> fields = new HashMap<>();
    for (int i = 0; i < count; i++) {
      fields.put(field.apply(i).name(), field.apply(i));
    }
    return Meaning.ofParts(
        name -> fields.containsKey(name) ? of(fields.get(name)) : Meaning.AS_STORED);
  }

  private static Meaning of(Field field) {
    Map<String, String> notes = new HashMap<>();
    for (int i = 0; i < field.customMetadataLength(); i++) {
      notes.put(field.customMetadata(i).key(), field.customMetadata(i).value());
    }
    String extension = notes.get("ARROW:extension:name");
    return extension == null
        ? storage(field)
        : storage(field)
            .andThen(ArrowExtensions.of(extension, notes.get("ARROW:extension:metadata")));
  }

  /** A dictionary's field has the type of its values. */
  private static Meaning storage(Field field) {
    return switch (field.typeType()) {
      case Type.Struct_ -> record(field.childrenLength(), field::children);
      case Type.List, Type.LargeList, Type.FixedSizeList, Type.ListView, Type.LargeListView ->
          Meaning.ofParts(name -> of(field.children(0)));
      case Type.Map ->
          Meaning.ofParts(name -> of(field.children(0).children(name.equals(Meaning.KEY) ? 0 : 1)));
      case Type.RunEndEncoded -> of(field.children(1));
      default -> Meaning.ofScalars(stored -> scalar(field, stored));
    };
  }

  /** Where Parquet lacks a unit, Arrow for Rust stores the bare number. */
  private static StoredType scalar(Field field, StoredType stored) {
    boolean bare = stored.is(Kind.LONG) || stored.is(Kind.INT);
    return switch (field.typeType()) {
      case Type.Duration ->
          bare
              ? Intervals.duration(perSecond(((Duration) field.type(new Duration())).unit()))
              : stored;
      case Type.Time ->
          bare ? StoredType.time(perSecond(((Time) field.type(new Time())).unit())) : stored;
      case Type.Date -> bare ? date((Date) field.type(new Date())) : stored;
      case Type.Timestamp -> timestamp((Timestamp) field.type(new Timestamp()), stored, bare);
      case Type.Int -> integer((Int) field.type(new Int()), stored);
      case Type.Utf8, Type.LargeUtf8, Type.Utf8View ->
          stored.is(Kind.BYTES) ? StoredType.STRING : stored;
      default -> stored;
    };
  }

  private static StoredType date(Date type) {
    return type.unit() == DateUnit.DAY
        ? StoredType.DATE
        : StoredType.fromNumber(
            Kind.DATE, millis -> LocalDate.ofEpochDay(Math.floorDiv(millis, MILLIS_PER_DAY)));
  }

  /** INT96 and the older annotations do not tell a local time from an instant. */
  private static StoredType timestamp(Timestamp type, StoredType stored, boolean bare) {
    boolean utc = type.timezone() != null && !type.timezone().isEmpty();
    if (bare) {
      return StoredType.timestamp(perSecond(type.unit()), utc);
    }
    return utc ? stored.asInstant() : stored.asLocal();
  }

  /** polars stores its widest integers as bytes, with the lowest first. */
  private static StoredType integer(Int type, StoredType stored) {
    if (type.bitWidth() != WIDE_BITS || !stored.is(Kind.BYTES)) {
      return stored;
    }
    boolean signed = type.isSigned();
    return new StoredType(
        Column.decimal("", WIDE_DIGITS, 0),
        null,
        bytes -> {
          byte[] reversed = new byte[bytes.length];
          for (int i = 0; i < bytes.length; i++) {
            reversed[i] = bytes[bytes.length - 1 - i];
          }
          return new BigDecimal(signed ? new BigInteger(reversed) : new BigInteger(1, reversed));
        });
  }

  private static long perSecond(short unit) {
    return switch (unit) {
      case TimeUnit.SECOND -> 1;
      case TimeUnit.MILLISECOND -> StoredType.MILLIS;
      case TimeUnit.MICROSECOND -> StoredType.MICROS;
      default -> StoredType.NANOS;
    };
  }
}
