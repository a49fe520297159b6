package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces the types that {@link Convert} has found by the user's, or by another table's. */
final class ChosenTypes {

  private static final Pattern DECIMAL = Pattern.compile("decimal\\((\\d\\d?),(\\d\\d?)\\)");

  private final Map<String, Column> named = new TreeMap<>();

  /** Throws an {@link IllegalArgumentException} for an unknown type. */
  ChosenTypes(Parameters parameters) {
    parameters
        .asMap()
        .forEach(
            (parameter, type) -> {
              if (parameter.startsWith(Convert.TYPE)) {
                String name = parameter.substring(Convert.TYPE.length());
                named.put(name, parse(name, type));
              }
            });
  }

  /** It also takes the names that {@code gfs head} prints, and those of SQL. */
  private static Column parse(String name, String type) {
    String word = type.toLowerCase(Locale.ROOT).replace(" ", "");
    Matcher decimal = DECIMAL.matcher(word);
    if (decimal.matches()) {
      int precision = Integer.parseInt(decimal.group(1));
      int scale = Integer.parseInt(decimal.group(2));
      if (precision < Math.max(1, scale) || precision > Column.MAX_DIGITS) {
        throw new IllegalArgumentException(
            "the decimal of "
                + name
                + " needs a precision from 1 to 38, and a scale from 0 to that");
      }
      return Column.decimal(name, precision, scale);
    }
    return switch (word) {
      case "string", "varchar", "text" -> Column.of(name, Kind.STRING);
      case "int", "integer" -> Column.of(name, Kind.INT);
      case "long", "bigint" -> Column.of(name, Kind.LONG);
      case "float" -> Column.of(name, Kind.FLOAT);
      case "double" -> Column.of(name, Kind.DOUBLE);
      case "decimal", "bigdecimal" -> Column.decimal(name, Column.MAX_DIGITS, Column.USUAL_SCALE);
      case "boolean", "bool" -> Column.of(name, Kind.BOOLEAN);
      case "date", "localdate" -> Column.of(name, Kind.DATE);
      case "time", "localtime" -> Column.of(name, Kind.TIME);
      case "timestamp", "localdatetime" -> Column.of(name, Kind.DATE_TIME);
      case "instant", "timestamptz" -> Column.of(name, Kind.INSTANT);
      case "bytes", "byte[]" -> Column.of(name, Kind.BYTES);
      default ->
          throw new IllegalArgumentException(
              ("the type of %s must be string, int, long, float, double, decimal, decimal(P,S),"
                      + " boolean, date, time, timestamp, instant or bytes, not '%s'")
                  .formatted(name, type));
    };
  }

  /** The name by which the user would choose this column's type. */
  static String word(Column column) {
    if (column.kind() == Kind.DECIMAL && !column.isUsualDecimal()) {
      return "decimal(%s,%s)".formatted(column.precision(), column.scale());
    }
    return column.kind() == Kind.DATE_TIME
        ? "timestamp"
        : column.kind().name().toLowerCase(Locale.ROOT);
  }

  boolean isEmpty() {
    return named.isEmpty();
  }

  /** Whether the user has named the type of this column, or of a field in it. */
  boolean covers(String column) {
    return named.keySet().stream()
        .anyMatch(
            name -> ColumnNames.find(List.of(column), name) == 0 || name.startsWith(column + "."));
  }

  /** Whether the user has named the type of this very column or field. */
  boolean names(String path) {
    return named.keySet().stream().anyMatch(name -> ColumnNames.find(List.of(path), name) == 0);
  }

  boolean isString(String column) {
    return named.values().stream()
        .anyMatch(
            type ->
                type.kind() == Kind.STRING && ColumnNames.find(List.of(column), type.name()) == 0);
  }

  /** Throws an {@link InvalidJobException} if the row lacks a column that is named. */
  Column applyTo(Column row) {
    Column result = row;
    for (Map.Entry<String, Column> one : named.entrySet()) {
      result = withType(result, one.getKey(), one.getValue());
    }
    return result;
  }

  /** Dots lead into records, also within lists, unless a column has that very name. */
  private static Column withType(Column outer, String path, Column type) {
    if (outer.kind() == Kind.LIST) {
      return Column.of(outer.name(), Kind.LIST, List.of(withType(outer.child(0), path, type)));
    }
    List<Column> fields =
        new ArrayList<>(outer.kind() == Kind.RECORD ? outer.children() : List.of());
    List<String> names = ColumnNames.of(fields);
    int dot = path.indexOf('.');
    int above = dot < 0 || names.contains(path) ? -1 : names.indexOf(path.substring(0, dot));
    int index = above >= 0 ? above : ColumnNames.find(names, path);
    if (index < 0) {
      throw new InvalidJobException(
          "a type is named for %s, but there is no such column among %s"
              .formatted(type.name(), BadValue.shortened(names.toString(), 400)));
    }
    fields.set(
        index,
        above >= 0
            ? withType(fields.get(index), path.substring(dot + 1), type)
            : withScalar(fields.get(index), type));
    return Column.of(outer.name(), Kind.RECORD, fields);
  }

  /** Of a list it is the elements' type, but a string takes the whole list as JSON. */
  private static Column withScalar(Column column, Column type) {
    return column.kind() == Kind.LIST && type.kind() != Kind.STRING
        ? Column.of(column.name(), Kind.LIST, List.of(withScalar(column.child(0), type)))
        : type.with(column.name(), true);
  }

  /**
   * The found column with the other table's types, wherever that has the same names.
   *
   * @param whole whether it also gets the other's order, and the columns that it lacks
   */
  static Column like(Column found, Column other, boolean whole) {
    if (other.isUntyped() && found.kind() != Kind.UNKNOWN) {
      return found;
    } else if (found.kind() != other.kind() || found.children().isEmpty()) {
      return other.with(found.name(), true);
    } else if (found.kind() != Kind.RECORD) {
      List<Column> parts = new ArrayList<>();
      found.children().forEach(part -> parts.add(like(part, other.child(parts.size()), whole)));
      return Column.of(found.name(), found.kind(), parts);
    }
    List<Column> fields = new ArrayList<>(whole ? other.children() : List.of());
    for (Column field : found.children()) {
      Optional<Column> same = namesake(other, field.name());
      Column typed = same.map(type -> like(field, type, whole)).orElse(field);
      // Another column of this table may have that very name.
      boolean takesPlace =
          whole
              && same.flatMap(type -> namesake(found, type.name()))
                  .filter(field::equals)
                  .isPresent();
      if (takesPlace) {
        fields.set(other.children().indexOf(same.get()), typed);
      } else {
        fields.add(typed);
      }
    }
    return Column.of(found.name(), Kind.RECORD, fields);
  }

  /** DuckDB and Spark take names for one that differ only in case. */
  static Optional<Column> namesake(Column record, String name) {
    return record.children().stream()
        .filter(field -> field.name().equalsIgnoreCase(name))
        .min(Comparator.comparing(field -> !field.name().equals(name)));
  }
}
