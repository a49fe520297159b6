package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.task.decimal.Decimals;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.type.RecordAccess;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts a file's plain values to the types of given columns. */
public record Conversion(Scalars scalars, Aim aim) {

  /** The target of a conversion. */
  public enum Aim {
    /** The user's records, enums and Optionals. */
    RECORDS,
    /** Plain values of a type that the user has named. */
    CHOSEN,
    /** Plain values of a type that Troupe has found, which must keep all that they say. */
    FOUND
  }

  /** Throws a {@link BadValue} that names the column. */
  public Object field(Object value, Column column) {
    try {
      return convert(value, column);
    } catch (BadValue e) {
      throw e.in(column.name());
    }
  }

  private Object convert(Object value, Column column) {
    Object converted =
        isMissing(value, column) ? null : present(value == Rows.Quoted.EMPTY ? "" : value, column);
    if (column.optional()) {
      return aim == Aim.RECORDS ? Optional.ofNullable(converted) : converted;
    }
    if (converted == null) {
      throw new BadValue("the value is missing; make it an Optional if it may be");
    }
    return converted;
  }

  /** CSV writes nothing for a missing value, and Python writes NaN for one of any type. */
  private boolean isMissing(Object value, Column column) {
    Kind kind = column.kind();
    if (value == Rows.Quoted.EMPTY) {
      return kind != Kind.STRING && kind != Kind.BYTES;
    } else if (value instanceof String text && scalars.syntax.isCsv()) {
      return (kind == Kind.STRING || kind == Kind.BYTES)
          ? text.isEmpty() && column.optional() && scalars.syntax != Rows.Syntax.FOLDER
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
          column.declared() == null ? scalar(value, column) : constant(value, column.declared());
    };
  }

  /** A double may round, and a code become a number, only where the user has chosen that type. */
  private Object scalar(Object value, Column column) {
    if (aim == Aim.FOUND
        && value instanceof String
        && !scalars.syntax.isCsv()
        && (column.kind().isNumber() || column.kind() == Kind.BOOLEAN)) {
      throw BadValue.of(value, "is a string, and would not stay one in a " + column.typeName());
    }
    Object converted = scalars.convert(value, column.kind());
    if (aim == Aim.FOUND && converted instanceof Number number && !number.equals(value)) {
      if (value instanceof String text && TypeInference.isCode(text, scalars)) {
        throw BadValue.of(value, "would not stay as it is in a " + column.typeName());
      } else if ((number instanceof Double || number instanceof Float)
          && !scalars.keepsDigits(number, value)) {
        throw BadValue.of(value, "would lose digits in a " + column.typeName());
      }
    }
    if (aim == Aim.RECORDS || !(converted instanceof BigDecimal number)) {
      return converted;
    }
    // The zero in 1.0E-4 says nothing about the column's decimals.
    boolean exponent = value instanceof String text && (text.contains("e") || text.contains("E"));
    return decimal(exponent ? Decimals.shortest(number) : number, column);
  }

  private static BigDecimal decimal(BigDecimal number, Column column) {
    if (!column.holds(number)) {
      throw BadValue.of(
          number, "does not fit decimal(%s,%s)".formatted(column.precision(), column.scale()));
    }
    return Decimals.shown(number, column);
  }

  private Object parsed(String json, Column column) {
    Object value;
    try {
      value = JsonValue.parse(json).plain();
    } catch (IllegalArgumentException e) {
      throw BadValue.of(json, "is no " + column.typeName() + " in JSON");
    }
    return new Conversion(new Scalars(scalars, Rows.Syntax.JSON), aim).nested(value, column);
  }

  private Object nested(Object value, Column column) {
    if (column.kind() == Kind.LIST && value instanceof List<?> elements) {
      return elements.stream().map(element -> convert(element, column.child(0))).toList();
    } else if (column.kind() == Kind.MAP && value instanceof Map<?, ?> entries) {
      Map<Object, Object> map = new LinkedHashMap<>();
      // JSON has only strings as keys, so there a string may well stand for a number.
      Conversion keys =
          aim == Aim.FOUND && scalars.syntax == Rows.Syntax.JSON
              ? new Conversion(scalars, Aim.CHOSEN)
              : this;
      entries.forEach(
          (key, one) -> map.put(keys.convert(key, column.child(0)), convert(one, column.child(1))));
      if (map.size() < entries.size()) {
        throw BadValue.of(value, "has keys that are equal as " + column.child(0).typeName());
      }
      return Collections.unmodifiableMap(map);
    } else if (column.kind() == Kind.RECORD && value instanceof Map<?, ?> fields) {
      return aim == Aim.RECORDS ? record(fields, column) : plainRecord(fields, column);
    }
    throw BadValue.of(value, "does not fit the type " + column.typeName());
  }

  private Object plainRecord(Map<?, ?> fields, Column column) {
    Map<String, Object> record = new LinkedHashMap<>();
    column
        .children()
        .forEach(child -> record.put(child.name(), field(fields.get(child.name()), child)));
    if (!record.keySet().containsAll(fields.keySet())
        && !fields.containsKey(ColumnMapping.DROPPED)) {
      throw BadValue.of(fields, "has fields that " + column.typeName() + " lacks");
    }
    return record;
  }

  private Object record(Map<?, ?> fields, Column column) {
    Object[] components = new Object[column.children().size()];
    Arrays.setAll(components, i -> field(find(fields, column.child(i)), column.child(i)));
    return make(RecordAccess.of(column.declared()), components);
  }

  /** A record's constructor may check its values. */
  public static Object make(RecordAccess access, Object[] components) {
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
