package dev.troupe.mapreduce.formats.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.formats.StoredType;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ParquetValues;
import dev.troupe.mapreduce.task.table.PlainText;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.Type;

/** Takes a column's plain values apart into its leaves' values and levels. It rounds nothing. */
final class Shredder {
  private final Column column;
  private final SchemaNode node;
  private final boolean nanos;
  private final List<Shredder> children = new ArrayList<>();

  /** Null unless it is a leaf. */
  private final LeafWriter out;

  private final Type physical;

  Shredder(Column column, SchemaNode node, LeafWriter[] leaves, boolean nanos) {
    this.column = column;
    this.node = node;
    this.nanos = nanos;
    out = node.isLeaf() ? leaves[node.index()] : null;
    physical = node.element().type;
    for (SchemaNode child :
        (node.isList() || node.isMap() ? node.children().get(0) : node).children()) {
      children.add(new Shredder(column.child(children.size()), child, leaves, nanos));
    }
  }

  void writeField(Object value, int repetition) {
    try {
      if (out != null && value != null) { // keeps the recursion out of a flat row's compiled code
        writeScalar(value, repetition);
      } else {
        write(value, repetition);
      }
    } catch (BadValue e) {
      throw e.in(column.name());
    } catch (ArithmeticException e) {
      throw BadValue.of(value, "is out of Parquet's range").in(column.name());
    }
  }

  private void write(Object value, int repetition) {
    if (value == null) {
      if (node.element().repetition_type == FieldRepetitionType.REQUIRED) {
        throw new BadValue(
            node.name().equals("key")
                ? "a map's key is missing"
                : "a value is missing, but the table says NOT NULL");
      }
      writeAbsent(repetition, node.definition() - 1);
    } else if (out != null) {
      writeScalar(value, repetition);
    } else if (value instanceof List<?> elements) {
      children.get(0).writeAll(elements, repetition, node);
    } else if (column.kind() == Column.Kind.MAP) {
      children.get(0).writeAll(((Map<?, ?>) value).keySet(), repetition, node);
      children.get(1).writeAll(((Map<?, ?>) value).values(), repetition, node);
    } else {
      children.forEach(
          field -> field.writeField(((Map<?, ?>) value).get(field.column.name()), repetition));
    }
  }

  private void writeAll(Collection<?> values, int first, SchemaNode list) {
    if (values.isEmpty()) {
      writeAbsent(first, list.definition());
    }
    int repetition = first;
    for (Object value : values) {
      write(value, repetition);
      repetition = list.repetition() + 1;
    }
  }

  private void writeAbsent(int repetition, int definition) {
    if (out != null) {
      out.writeLevels(repetition, definition);
      out.writeMissing();
    } else {
      children.forEach(child -> child.writeAbsent(repetition, definition));
    }
  }

  private void writeScalar(Object value, int repetition) {
    out.writeLevels(repetition, node.definition());
    switch (physical) {
      case BOOLEAN -> out.writeBoolean((boolean) value);
      case INT32 ->
          out.writeInt(
              value instanceof LocalDate date
                  ? Math.toIntExact(date.toEpochDay())
                  : narrow((int) value));
      case INT64 -> out.writeLong(number(value));
      case FLOAT -> out.writeInt(Float.floatToRawIntBits((float) value));
      case DOUBLE -> out.writeLong(Double.doubleToRawLongBits((double) value));
      default -> out.writeBytes(bytes(value));
    }
  }

  private int narrow(int value) {
    int bits = column.precision();
    if (bits > 0 && value != (bits == Byte.SIZE ? (byte) value : (short) value)) {
      throw BadValue.of(
          value, "does not fit the table's type " + (bits == Byte.SIZE ? "byte" : "short"));
    }
    return value;
  }

  private long number(Object value) {
    if (value instanceof Long number) {
      return number;
    } else if (value instanceof BigDecimal decimal) {
      return unscaled(decimal).longValue();
    }
    Instant time =
        value instanceof LocalDateTime local
            ? local.toInstant(ZoneOffset.UTC)
            : value instanceof LocalTime ofDay
                ? Instant.EPOCH.plusNanos(ofDay.toNanoOfDay())
                : (Instant) value;
    long perSecond = nanos ? StoredType.NANOS : StoredType.MICROS;
    long tick = StoredType.NANOS / perSecond;
    if (time.getNano() % tick != 0) {
      throw BadValue.of(value, ParquetValues.NANOSECONDS);
    }
    return Math.addExact(
        Math.multiplyExact(time.getEpochSecond(), perSecond), time.getNano() / tick);
  }

  private byte[] bytes(Object value) {
    if (value instanceof String text) {
      int max = column.precision();
      if (max > 0
          && text.length() > max
          && column.kind() == Column.Kind.STRING
          && text.codePointCount(0, text.length()) > max) {
        throw BadValue.of(text, "is longer than the table's " + max + " characters");
      }
      return PlainText.utf8(text);
    } else if (column.kind() != Column.Kind.BYTES && physical == Type.BYTE_ARRAY) {
      return PlainText.of(value).getBytes(UTF_8);
    } else if (value instanceof BigDecimal decimal) {
      byte[] shortest = unscaled(decimal).unscaledValue().toByteArray();
      byte[] fixed = new byte[node.element().type_length];
      Arrays.fill(fixed, (byte) (shortest[0] >> 7));
      System.arraycopy(shortest, 0, fixed, fixed.length - shortest.length, shortest.length);
      return fixed;
    }
    return (byte[]) value;
  }

  private BigDecimal unscaled(BigDecimal value) {
    ParquetValues.checkDecimal(value, column);
    return value.setScale(column.scale()).scaleByPowerOfTen(column.scale());
  }
}
