package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.ColumnName;
import dev.troupe.mapreduce.api.CsvRow;
import dev.troupe.mapreduce.api.Decimal;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Derives columns from a user's types. */
public final class RecordColumns {

  private final Set<Class<?>> within = new HashSet<>();

  private RecordColumns() {}

  /** Whether a mapper that takes this type wants the rows of a table. */
  public static boolean isRow(Type type) {
    return raw(type).isRecord() && type != CsvRow.class && type != AnyRow.class;
  }

  /** Throws an {@link InvalidJobException} if no table has such a type. */
  public static Column of(String name, Type type) {
    return new RecordColumns().column(name, type, null, Map.of());
  }

  private static Class<?> raw(Type type) {
    Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
    return raw instanceof Class<?> plain
        ? MethodType.methodType(plain).wrap().returnType()
        : Object.class;
  }

  private Column column(String name, Type type, Decimal digits, Map<Type, Column> variables) {
    if (variables.containsKey(type)) {
      return variables.get(type).with(name, variables.get(type).optional());
    }
    Class<?> raw = raw(type);
    List<Column> arguments =
        type instanceof ParameterizedType generic
            ? Stream.of(generic.getActualTypeArguments())
                .map(argument -> column(name, argument, digits, variables))
                .toList()
            : List.of();
    if (raw == Optional.class && !arguments.isEmpty() && !arguments.get(0).optional()) {
      return arguments.get(0).with(name, true);
    } else if ((raw == List.class || raw == Map.class) && !arguments.isEmpty()) {
      return Column.of(name, raw == List.class ? Kind.LIST : Kind.MAP, arguments).with(name, false);
    } else if (raw == BigDecimal.class) {
      return decimal(name, digits).with(name, false);
    } else if (raw.isEnum()) {
      return new Column(name, Kind.STRING, false, List.of(), 0, 0, raw);
    } else if (raw.isRecord() && !within.contains(raw)) {
      return new Column(name, Kind.RECORD, false, fields(raw, arguments), 0, 0, raw);
    }
    return Column.of(name, Kind.ofScalar(raw).orElseThrow(() -> unknown(name, type)))
        .with(name, false);
  }

  private List<Column> fields(Class<?> record, List<Column> arguments) {
    Map<Type, Column> variables = new HashMap<>();
    for (int i = 0; i < arguments.size(); i++) {
      variables.put(record.getTypeParameters()[i], arguments.get(i));
    }
    within.add(record);
    List<Column> fields = new ArrayList<>();
    for (RecordComponent field : record.getRecordComponents()) {
      fields.add(
          column(
              columnName(field),
              field.getGenericType(),
              field.getAnnotation(Decimal.class),
              variables));
    }
    within.remove(record);
    List<String> names = ColumnNames.of(fields);
    if (Set.copyOf(names).size() < names.size() || names.stream().anyMatch(String::isBlank)) {
      throw new InvalidJobException(
          "each component of %s needs a column name of its own, but they have %s"
              .formatted(record.getName(), names));
    }
    return fields;
  }

  private static String columnName(RecordComponent field) {
    ColumnName own = field.getAnnotation(ColumnName.class);
    return own == null ? field.getName() : own.value();
  }

  private static Column decimal(String name, Decimal digits) {
    if (digits == null) {
      return Column.decimal(name, Column.MAX_DIGITS, Column.USUAL_SCALE);
    }
    if (digits.scale() < 0
        || digits.precision() < Math.max(1, digits.scale())
        || digits.precision() > Column.MAX_DIGITS) {
      throw new InvalidJobException(
          "the @Decimal of "
              + name
              + " needs a precision from 1 to 38, and a scale from 0 to that");
    }
    return Column.decimal(name, digits.precision(), digits.scale());
  }

  private static InvalidJobException unknown(String name, Type type) {
    return new InvalidJobException(
        "the column "
            + name
            + " cannot be a "
            + type.getTypeName()
            + "; a table has String, int, long, float, double, boolean, BigDecimal, byte[], enums,"
            + " LocalDate, LocalTime, LocalDateTime, Instant, and lists, Optionals, maps and records of them");
  }
}
