package dev.troupe.mapreduce.delta;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts between a table's schema ("Schema Serialization Format") and columns. */
final class Schema {

  private static final Map<String, Kind> KINDS =
      Map.ofEntries(
          Map.entry("string", Kind.STRING),
          Map.entry("long", Kind.LONG),
          Map.entry("integer", Kind.INT),
          Map.entry("short", Kind.INT),
          Map.entry("byte", Kind.INT),
          Map.entry("float", Kind.FLOAT),
          Map.entry("double", Kind.DOUBLE),
          Map.entry("boolean", Kind.BOOLEAN),
          Map.entry("binary", Kind.BYTES),
          Map.entry("date", Kind.DATE),
          Map.entry("timestamp", Kind.INSTANT),
          Map.entry("timestamp_ntz", Kind.DATE_TIME),
          Map.entry("void", Kind.UNKNOWN));

  private static final Pattern DECIMAL =
      Pattern.compile("decimal\\(\\s*(\\d{1,2})\\s*,\\s*(\\d{1,2})\\s*\\)");

  private static final int MAX_DIGITS = 38;

  /** The fields that hold a type. */
  static final List<String> INNER = List.of("type", "elementType", "keyType", "valueType");

  /**
   * Marks a column that has had no value, which no file stores, and which is a string until it gets
   * one. Its value is the time of the newest file that was there before the column.
   */
  static final String UNTYPED = "troupe.untypedAfter";

  /** Marks a field that is a {@link Column#placeholder}, or whose elements or values are. */
  static final String PLACEHOLDER = "troupe.placeholder";

  private Schema() {}

  static Action parse(String json) {
    return Action.of("schemaString", JsonValue.parse(json).plain()).object("schemaString");
  }

  /** All are optional. Throws a {@link BadValue} for a type that no column has. */
  static List<Column> columns(Action struct) {
    return struct.objects("fields").stream()
        .map(
            field ->
                isUntyped(field)
                    ? Column.of(field.text("name"), Kind.UNKNOWN)
                    : column(field.text("name"), field, "type", isPlaceholder(field)))
        .toList();
  }

  static boolean isUntyped(Action field) {
    return field.object("metadata").has(UNTYPED);
  }

  static boolean isPlaceholder(Action field) {
    return field.object("metadata").has(PLACEHOLDER);
  }

  /** The column whose type is this field of its owner. */
  private static Column column(String name, Action owner, String field, boolean placeholder) {
    if (placeholder && "string".equals(owner.fields().get(field))) {
      return Column.placeholder(name);
    }
    try {
      return owner.fields().get(field) instanceof String type
          ? scalar(name, type)
          : nested(name, owner.object(field), placeholder);
    } catch (BadValue e) {
      throw e.in(name);
    }
  }

  private static Column scalar(String name, String type) {
    Matcher decimal = DECIMAL.matcher(type);
    if (decimal.matches()) {
      return Column.decimal(
          name, Integer.parseInt(decimal.group(1)), Integer.parseInt(decimal.group(2)));
    } else if (!KINDS.containsKey(type)) {
      throw unknown(type);
    }
    return Column.of(name, KINDS.get(type));
  }

  private static Column nested(String name, Action type, boolean placeholder) {
    return switch (type.text("type")) {
      case "struct" -> Column.of(name, Kind.RECORD, columns(type));
      case "array" ->
          Column.of(name, Kind.LIST, List.of(column("element", type, "elementType", placeholder)));
      case "map" ->
          Column.of(
              name,
              Kind.MAP,
              List.of(
                  column("key", type, "keyType", false),
                  column("value", type, "valueType", placeholder)));
      default -> throw unknown(type.text("type"));
    };
  }

  private static BadValue unknown(String type) {
    return new BadValue("Troupe does not read the type " + type);
  }

  /** The schema of files that jobs write with these columns; all may be null, as in Spark. */
  static Action of(List<Column> columns) {
    return struct(
        columns.stream()
            .map(
                column ->
                    column.kind() == Kind.UNKNOWN
                        ? field(column)
                            .with("type", "string")
                            .with("metadata", Map.of(UNTYPED, "0"))
                        : field(column)));
  }

  static Action struct(Stream<Action> fields) {
    return Action.of("type", "struct", "fields", fields.map(Action::fields).toList());
  }

  private static Action field(Column column) {
    Column leaf = column;
    while (leaf.kind() == Kind.LIST || leaf.kind() == Kind.MAP) {
      leaf = leaf.child(leaf.children().size() - 1);
    }
    return Action.of(
        "name",
        column.name(),
        "type",
        type(column),
        "nullable",
        true,
        "metadata",
        leaf.isPlaceholder() ? Map.of(PLACEHOLDER, "true") : Map.of());
  }

  /** Times of day and wider decimals than Spark's are stored as text. */
  private static Object type(Column column) {
    return switch (column.kind()) {
      case INT -> "integer";
      case TIME -> "string";
      case DECIMAL ->
          column.precision() > MAX_DIGITS
              ? "string"
              : "decimal(" + column.precision() + "," + column.scale() + ")";
      case RECORD -> struct(column.children().stream().map(Schema::field));
      case LIST ->
          Action.of("type", "array", "elementType", type(column.child(0)), "containsNull", true);
      case MAP ->
          Action.of(
              "type",
              "map",
              "keyType",
              type(column.child(0)),
              "valueType",
              type(column.child(1)),
              "valueContainsNull",
              true);
      default ->
          KINDS.keySet().stream()
              .filter(name -> KINDS.get(name) == column.kind())
              .findAny()
              .orElseThrow();
    };
  }

  /** This object and all structs, arrays, maps and fields within it. */
  static Stream<Action> walk(Action type) {
    Stream<Action> inner =
        INNER.stream().filter(name -> type.fields().get(name) instanceof Map).map(type::object);
    return Stream.concat(
        Stream.of(type),
        Stream.concat(inner, type.objects("fields").stream()).flatMap(Schema::walk));
  }

  /** The names of the primitive types within it, among others. */
  static Stream<String> typeNames(Action type) {
    return walk(type)
        .flatMap(one -> INNER.stream().map(one.fields()::get))
        .filter(String.class::isInstance)
        .map(String.class::cast);
  }

  /** Says so if two fields of a struct differ only in case. */
  static Optional<String> clash(Action schema) {
    for (Action struct : walk(schema).toList()) {
      Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
      for (Action field : struct.objects("fields")) {
        if (!names.add(field.text("name"))) {
          return Optional.of(
              "the column " + field.text("name") + " differs from another only in case");
        }
      }
    }
    return Optional.empty();
  }
}
