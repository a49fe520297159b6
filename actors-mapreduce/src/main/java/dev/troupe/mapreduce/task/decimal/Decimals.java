package dev.troupe.mapreduce.task.decimal;

import dev.troupe.mapreduce.task.table.Column;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Gives the decimals of a column their scales, at any depth. */
public final class Decimals {

  /** The change of a column that has no decimal to change. */
  public static final UnaryOperator<Object> AS_IT_IS = value -> value;

  private Decimals() {}

  /** Gives each of the column's decimals the scale with which it stands in text. */
  public static UnaryOperator<Object> shown(Column column) {
    return each(column, "", (path, leaf) -> number -> shown(number, leaf));
  }

  /** The number at its column's scale, but never rounded. */
  public static BigDecimal shown(BigDecimal number, Column column) {
    if (column.isUsualDecimal()) {
      return unpadded(number);
    }
    BigDecimal own = number.scale() > column.scale() ? shortest(number) : number;
    return own.scale() < column.scale() ? own.setScale(column.scale()) : own;
  }

  /** The number at its own scale, unless that is only the padding of a {@code decimal(38, 18)}. */
  public static BigDecimal unpadded(BigDecimal number) {
    return number.scale() < Column.USUAL_SCALE ? number : shortest(number);
  }

  /** The number without zeros at the end of its fraction. */
  public static BigDecimal shortest(BigDecimal number) {
    BigDecimal stripped = number.stripTrailingZeros();
    return stripped.scale() < 0 ? stripped.setScale(0) : stripped;
  }

  /**
   * Changes the decimals in a column's plain values.
   *
   * @param change gives the change for a path and its column, or null for none
   */
  static UnaryOperator<Object> each(
      Column column, String path, BiFunction<String, Column, UnaryOperator<BigDecimal>> change) {
    if (column.kind() == Column.Kind.DECIMAL) {
      UnaryOperator<BigDecimal> own = change.apply(path, column);
      return own == null
          ? AS_IT_IS
          : value -> value instanceof BigDecimal number ? own.apply(number) : value;
    }
    List<UnaryOperator<Object>> parts =
        IntStream.range(0, column.children().size())
            .mapToObj(i -> each(column.child(i), path + "/" + i, change))
            .toList();
    if (parts.stream().allMatch(AS_IT_IS::equals)) {
      return AS_IT_IS;
    } else if (column.kind() == Column.Kind.LIST) {
      return value ->
          value instanceof List<?> list ? list.stream().map(parts.get(0)).toList() : value;
    }
    return value -> value instanceof Map<?, ?> map ? changed(map, column, parts) : value;
  }

  private static Object changed(Map<?, ?> map, Column column, List<UnaryOperator<Object>> parts) {
    Map<Object, Object> changed = new LinkedHashMap<>();
    if (column.kind() == Column.Kind.MAP) {
      map.forEach((key, value) -> changed.put(parts.get(0).apply(key), parts.get(1).apply(value)));
      return changed;
    }
    changed.putAll(map);
    for (int i = 0; i < parts.size(); i++) {
      UnaryOperator<Object> part = parts.get(i);
      changed.computeIfPresent(column.child(i).name(), (name, value) -> part.apply(value));
    }
    return changed;
  }
}
