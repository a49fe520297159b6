package dev.troupe.bench.drawn;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A column of a table or a result.
 *
 * @param values how many different ones it may have
 * @param skew the power to which a uniform fraction is raised to choose a value; 1 for no skew
 * @param missing the share of rows without a value
 * @param rounded whether systems may round its values differently
 */
record Column(String name, Type type, long values, int skew, double missing, boolean rounded) {

  /** One that is computed. */
  static Column of(String name, Type type, boolean optional) {
    return new Column(name, type, 1, 1, optional ? 1 : 0, false);
  }

  static String list(List<Column> columns, Function<Column, String> text) {
    return columns.stream().map(text).collect(Collectors.joining(", "));
  }

  boolean optional() {
    return missing > 0;
  }

  Column as(Type other) {
    return new Column(name, other, values, skew, missing, rounded);
  }

  Column roundedIfDouble() {
    return new Column(name, type, values, skew, missing, type == Type.DOUBLE);
  }

  String boxed() {
    return optional() ? "Optional<" + type.boxed + ">" : type.boxed;
  }

  /** As a component of a record. */
  String component() {
    String scale = type == Type.DECIMAL ? "@Decimal(scale = 2) " : "";
    return scale + (optional() ? boxed() : type.plain) + " " + name;
  }

  /** The value below which about this share of the present ones lies. */
  Code quantile(double share) {
    return type.literal((long) (values * Math.pow(share, skew)));
  }
}
