package dev.troupe.mapreduce.formats.avro;

import dev.troupe.mapreduce.formats.Intervals;
import dev.troupe.mapreduce.formats.StoredType;
import dev.troupe.mapreduce.formats.metadata.SparkCalendar;
import dev.troupe.mapreduce.formats.metadata.SparkTypes;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.PlainText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/**
 * Makes a column and a reader of plain values for each schema. It never loads a class that a schema
 * names.
 */
final class AvroTypes {

  interface Reader {
    Object read(BinaryDecoder in) throws IOException;
  }

  record Field(Column column, Reader reader) {
    Field(Kind kind, Reader reader) {
      this(Column.of("", kind), reader);
    }
  }

  /** By their full names; a record's entry is provisional while its fields are made. */
  private final Map<String, Field> records = new HashMap<>();

  private final SparkCalendar calendar;

  AvroTypes(SparkCalendar calendar) {
    this.calendar = calendar;
  }

  Field named(String name, Schema schema) {
    Field field = of(schema);
    return new Field(field.column().with(name, true), field.reader());
  }

  private Field of(Schema schema) {
    return switch (schema.getType()) {
      case NULL -> new Field(Kind.UNKNOWN, in -> null);
      case BOOLEAN -> new Field(Kind.BOOLEAN, BinaryDecoder::readBoolean);
      case FLOAT -> new Field(Kind.FLOAT, BinaryDecoder::readFloat);
      case DOUBLE -> new Field(Kind.DOUBLE, BinaryDecoder::readDouble);
      case INT -> number(schema, StoredType.INT);
      case LONG -> number(schema, StoredType.LONG);
      case STRING -> bytes(schema, StoredType.STRING);
      case BYTES, FIXED -> bytes(schema, logical(schema, StoredType.BYTES));
      case ENUM -> new Field(Kind.STRING, in -> schema.getEnumSymbols().get(in.readEnum()));
      case ARRAY -> list(of(schema.getElementType()));
      case MAP -> map(of(Schema.create(Schema.Type.STRING)), of(schema.getValueType()));
      case UNION -> union(schema.getTypes().stream().map(this::of).toList());
      case RECORD -> record(schema);
    };
  }

  private static StoredType logical(Schema schema, StoredType otherwise) {
    if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
      return StoredType.decimal(decimal.getPrecision(), decimal.getScale());
    }
    String name = schema.getLogicalType() == null ? "" : schema.getLogicalType().getName();
    long perSecond =
        name.endsWith("millis")
            ? StoredType.MILLIS
            : name.endsWith("micros") ? StoredType.MICROS : StoredType.NANOS;
    return switch (name.replaceFirst("-(millis|micros|nanos)$", "")) {
      case "date" -> StoredType.DATE;
      case "uuid" -> StoredType.UUID_TEXT;
      case "duration" -> Intervals.MONTHS_DAYS_MILLIS;
      case "big-decimal" -> StoredType.fromBytes(Kind.STRING, AvroTypes::bigDecimal);
      case "time" -> StoredType.time(perSecond);
      case "timestamp" -> StoredType.timestamp(perSecond, true);
      case "local-timestamp" -> StoredType.timestamp(perSecond, false);
      default -> otherwise;
    };
  }

  /** Each value has its own scale, which no column of decimals can hold. */
  private static String bigDecimal(byte[] bytes) {
    BinaryDecoder in = DecoderFactory.get().binaryDecoder(bytes, null);
    try {
      byte[] unscaled = new byte[Objects.checkIndex(in.readInt(), bytes.length)];
      in.readFixed(unscaled);
      return PlainText.of(new BigDecimal(new BigInteger(unscaled), in.readInt()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Field number(Schema schema, StoredType bare) {
    String ofSpark = Objects.requireNonNullElse(schema.getProp(SparkTypes.AVRO_PROPERTY), "");
    StoredType type = calendar.rebased(SparkTypes.scalar(ofSpark, logical(schema, bare)));
    return new Field(type.column(), in -> type.ofNumber().apply(in.readLong()));
  }

  private static Field bytes(Schema schema, StoredType type) {
    return new Field(
        type.column(),
        in -> {
          int length = schema.getType() == Schema.Type.FIXED ? schema.getFixedSize() : in.readInt();
          byte[] bytes = new byte[Objects.checkIndex(length, Container.LARGEST_BLOCK)];
          in.readFixed(bytes);
          return type.ofBytes().apply(bytes);
        });
  }

  private static Field list(Field element) {
    return new Field(
        Column.of("", Kind.LIST, List.of(element.column())),
        in -> {
          List<Object> list = new ArrayList<>();
          for (long left = in.readArrayStart();
              left > 0;
              left = left > 1 ? left - 1 : in.arrayNext()) {
            list.add(element.reader().read(in));
          }
          return list;
        });
  }

  private static Field map(Field key, Field value) {
    return new Field(
        Column.of("", Kind.MAP, List.of(key.column(), value.column())),
        in -> {
          Map<Object, Object> map = new LinkedHashMap<>();
          for (long left = in.readMapStart(); left > 0; left = left > 1 ? left - 1 : in.mapNext()) {
            map.put(key.reader().read(in), value.reader().read(in));
          }
          return map;
        });
  }

  /** Only a string can hold the values of several types. */
  private static Field union(List<Field> branches) {
    List<Column> types =
        branches.stream().map(Field::column).filter(type -> type.kind() != Kind.UNKNOWN).toList();
    return new Field(
        types.size() == 1 ? types.get(0) : Column.of("", Kind.STRING),
        in -> branches.get(in.readIndex()).reader().read(in));
  }

  /** Likewise for a record within itself. */
  private Field record(Schema schema) {
    String name = schema.getFullName();
    if (!records.containsKey(name)) {
      records.put(name, new Field(Kind.STRING, in -> records.get(name).reader().read(in)));
      List<Field> fields =
          schema.getFields().stream().map(field -> named(field.name(), field.schema())).toList();
      records.put(
          name,
          new Field(
              Column.of("", Kind.RECORD, fields.stream().map(Field::column).toList()),
              in -> read(fields, in)));
    }
    return records.get(name);
  }

  private static Object read(List<Field> fields, BinaryDecoder in) throws IOException {
    Map<String, Object> record = new LinkedHashMap<>();
    for (Field field : fields) {
      record.put(field.column().name(), field.reader().read(in));
    }
    return record;
  }
}
