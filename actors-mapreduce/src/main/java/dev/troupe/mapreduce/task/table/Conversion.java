package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.type.RecordAccess;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Converts a file's plain values to the types of given columns.
 *
 * @param toRecords whether it makes the user's records, enums and Optionals, or plain values again
 */
record Conversion(Scalars scalars, boolean toRecords) {

  /** Throws a {@link BadValue} that names the column. */
  Object field(Object value, Column column) {
    try {
      return convert(value, column);
    } catch (BadValue e) {
      throw e.in(column.name());
    }
  }

  private Object convert(Object value, Column column) {
    Object converted = isMissing(value, column) ? null : present(value, column);
    if (column.optional()) {
      return toRecords ? Optional.ofNullable(converted) : converted;
    }
    if (converted == null) {
      throw new BadValue("the value is missing; make it an Optional if it may be");
    }
    return converted;
  }

  /** CSV cannot tell an empty string from none, and Python writes NaN for any missing value. */
  private boolean isMissing(Object value, Column column) {
    Kind kind = column.kind();
    if (value instanceof String text && scalars.syntax.isCsv()) {
      return (kind == Kind.STRING || kind == Kind.BYTES)
          ? text.isEmpty() && column.optional()
          : text.isBlank();
    }
    return value == null
        || (value instanceof Double number
            && number.isNaN()
            && kind != Kind.DOUBLE
            && kind != Kind.FLOAT);
  }

  private Object present(Object value, Column column) {
    return switch (column.kind()) {
      case LIST, MAP, RECORD ->
          value instanceof String json ? parsed(json, column) : nested(value, column);
      default ->
          column.declared() == null
              ? scalar(value, column.kind())
              : constant(value, column.declared());
    };
  }

  /** A double may round only where the user has chosen that type. */
  private Object scalar(Object value, Kind kind) {
    Object converted = scalars.convert(value, kind);
    if (!toRecords && converted instanceof Double rounded && !scalars.keepsDigits(rounded, value)) {
      throw BadValue.of(
          value,
          "would lose digits in the double that the column's other values need;"
              + " a job of your own can choose the type");
    }
    return converted;
  }

  private Object parsed(String json, Column column) {
    Object value;
    try {
      value = JsonValue.parse(json).plain();
    } catch (IllegalArgumentException e) {
      throw BadValue.of(json, "is no " + column.typeName() + " in JSON");
    }
    return new Conversion(new Scalars(scalars, Rows.Syntax.JSON), toRecords).nested(value, column);
  }

  private Object nested(Object value, Column column) {
    if (column.kind() == Kind.LIST && value instanceof List<?> elements) {
      return elements.stream().map(element -> convert(element, column.child(0))).toList();
    } else if (column.kind() == Kind.MAP && value instanceof Map<?, ?> entries) {
      Map<Object, Object> map = new LinkedHashMap<>();
      entries.forEach(
          (key, one) -> map.put(convert(key, column.child(0)), convert(one, column.child(1))));
      if (map.size() < entries.size()) {
        throw BadValue.of(value, "has keys that are equal as " + column.child(0).typeName());
      }
      return Collections.unmodifiableMap(map);
    } else if (column.kind() == Kind.RECORD && value instanceof Map<?, ?> fields) {
      return toRecords ? record(fields, column) : plainRecord(fields, column);
    }
    throw BadValue.of(value, "does not fit the type " + column.typeName());
  }

  private Object plainRecord(Map<?, ?> fields, Column column) {
    Map<String, Object> record = new LinkedHashMap<>();
    column
        .children()
        .forEach(child -> record.put(child.name(), field(fields.get(child.name()), child)));
    return record;
  }

  private Object record(Map<?, ?> fields, Column column) {
    Object[] components = new Object[column.children().size()];
    Arrays.setAll(components, i -> field(find(fields, column.child(i)), column.child(i)));
    return make(RecordAccess.of(column.declared()), components);
  }

  /** A record's constructor may check its values. */
  static Object make(RecordAccess access, Object[] components) {
    try {
      return access.make(components);
    } catch (IllegalStateException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw new BadValue(e.getMessage() + ": " + e.getCause());
    }
  }

  private static Object find(Map<?, ?> fields, Column column) {
    if (fields.containsKey(column.name())) {
      return fields.get(column.name());
    }
    List<String> names = fields.keySet().stream().map(PlainText::of).toList();
    int index = ColumnNames.find(names, column.name());
    if (index < 0 && !column.optional()) {
      throw ColumnNames.missing(column.name(), names);
    }
    return index < 0 ? null : fields.get(names.get(index));
  }

  private Object constant(Object value, Class<?> type) {
    String name = (String) scalars.convert(value, Kind.STRING);
    Object[] constants = type.getEnumConstants();
    List<String> names = Stream.of(constants).map(constant -> ((Enum<?>) constant).name()).toList();
    // Not by the rules for columns, which would take the grade A- for an A.
    int index =
        names.indexOf(
            names.contains(name)
                ? name
                : name.strip().toUpperCase(Locale.ROOT).replaceAll("[ -]", "_"));
    if (index < 0) {
      throw BadValue.of(name, "is none of " + names);
    }
    return constants[index];
  }
}
