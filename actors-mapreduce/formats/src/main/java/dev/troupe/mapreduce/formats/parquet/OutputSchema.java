package dev.troupe.mapreduce.formats.parquet;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.table.Column;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.IntType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.LogicalTypes;
import org.apache.parquet.format.MicroSeconds;
import org.apache.parquet.format.NanoSeconds;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.TimeType;
import org.apache.parquet.format.TimeUnit;
import org.apache.parquet.format.TimestampType;
import org.apache.parquet.format.Type;

/** Makes a file's schema from its columns, with the standard layouts of lists and maps. */
final class OutputSchema {
  private static final int DIGITS_OF_LONG = 18;
  private static final int DIGITS_OF_SPARK = 38;

  private final List<SchemaElement> elements = new ArrayList<>();
  private final TimeUnit unit;
  private final boolean textTimes;

  private OutputSchema(boolean nanos, boolean textTimes) {
    this.textTimes = textTimes;
    unit = nanos ? TimeUnit.NANOS(new NanoSeconds()) : TimeUnit.MICROS(new MicroSeconds());
  }

  static List<SchemaElement> of(List<Column> columns, boolean nanos, boolean textTimes) {
    OutputSchema schema = new OutputSchema(nanos, textTimes);
    schema.elements.add(new SchemaElement("schema").setNum_children(columns.size()));
    columns.forEach(schema::add);
    return schema.elements;
  }

  private void add(Column column) {
    SchemaElement element =
        new SchemaElement(column.name())
            .setRepetition_type(
                column.optional() ? FieldRepetitionType.OPTIONAL : FieldRepetitionType.REQUIRED);
    elements.add(element);
    switch (isText(column) ? Column.Kind.STRING : column.kind()) {
      case BOOLEAN -> element.setType(Type.BOOLEAN);
      case INT -> integer(element.setType(Type.INT32), column.precision());
      case LONG -> element.setType(Type.INT64);
      case FLOAT -> element.setType(Type.FLOAT);
      case DOUBLE -> element.setType(Type.DOUBLE);
      case BYTES -> element.setType(Type.BYTE_ARRAY);
      case STRING, UNKNOWN ->
          element
              .setType(Type.BYTE_ARRAY)
              .setConverted_type(ConvertedType.UTF8)
              .setLogicalType(LogicalTypes.UTF8);
      case DATE ->
          element
              .setType(Type.INT32)
              .setConverted_type(ConvertedType.DATE)
              .setLogicalType(LogicalTypes.DATE);
      case TIME ->
          element.setType(Type.INT64).setLogicalType(LogicalType.TIME(new TimeType(false, unit)));
      case DATE_TIME, INSTANT -> timestamp(element, column.kind() == Column.Kind.INSTANT);
      case DECIMAL -> decimal(element, column);
      case LIST ->
          repeated(
              element.setConverted_type(ConvertedType.LIST).setLogicalType(LogicalTypes.LIST),
              "list",
              column.child(0).with("element", column.child(0).optional()));
      case MAP ->
          repeated(
              element.setConverted_type(ConvertedType.MAP).setLogicalType(LogicalTypes.MAP),
              "key_value",
              column.child(0).with("key", false),
              column.child(1).with("value", column.child(1).optional()));
      case RECORD -> group(element, column.children());
    }
  }

  /** Spark refuses a whole file for one time of day, or for one wider decimal. */
  private boolean isText(Column column) {
    return column.kind() == Column.Kind.TIME ? textTimes : column.precision() > DIGITS_OF_SPARK;
  }

  private void repeated(SchemaElement outer, String name, Column... fields) {
    outer.setNum_children(1);
    SchemaElement inner = new SchemaElement(name).setRepetition_type(FieldRepetitionType.REPEATED);
    elements.add(inner);
    group(inner, List.of(fields));
  }

  private void group(SchemaElement element, List<Column> fields) {
    if (fields.isEmpty()) {
      throw new InvalidJobException(
          "Parquet cannot hold " + element.name + ", a record without components");
    }
    element.setNum_children(fields.size());
    fields.forEach(this::add);
  }

  private void timestamp(SchemaElement element, boolean utc) {
    element.setType(Type.INT64).setLogicalType(LogicalType.TIMESTAMP(new TimestampType(utc, unit)));
    if (unit.isSetMICROS()) {
      element.setConverted_type(ConvertedType.TIMESTAMP_MICROS);
    }
  }

  private static void integer(SchemaElement element, int bits) {
    if (bits > 0) {
      element
          .setConverted_type(bits == Byte.SIZE ? ConvertedType.INT_8 : ConvertedType.INT_16)
          .setLogicalType(LogicalType.INTEGER(new IntType((byte) bits, true)));
    }
  }

  private static void decimal(SchemaElement element, Column column) {
    element
        .setConverted_type(ConvertedType.DECIMAL)
        .setPrecision(column.precision())
        .setScale(column.scale())
        .setLogicalType(LogicalTypes.DECIMAL(column.scale(), column.precision()));
    if (column.precision() <= DIGITS_OF_LONG) {
      element.setType(Type.INT64);
    } else {
      element
          .setType(Type.FIXED_LEN_BYTE_ARRAY)
          .setType_length(BigInteger.TEN.pow(column.precision()).bitLength() / 8 + 1);
    }
  }
}
