package dev.troupe.mapreduce.upkeep;

import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.PlainText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a table's columns as the Java record that reads and writes its rows. */
public final class RecordSource {
  /** Keywords, literals, and the methods of Object that no component may be named after. */
  private static final Set<String> RESERVED =
      Set.of(
          ("_ abstract assert boolean break byte case catch char class clone const continue default do double else enum"
                  + " extends false final finalize finally float for getClass goto hashCode if implements import instanceof"
                  + " int interface long native new notify notifyAll null package private protected public return short"
                  + " static strictfp super switch synchronized this throw throws toString transient true try void"
                  + " volatile wait while")
              .split(" ", -1));

  private final List<String> records = new ArrayList<>();

  /** A record must hide no type that the source uses. */
  private final Set<String> typeNames =
      new HashSet<>(
          List.of(
              "ColumnName",
              "Decimal",
              "Optional",
              "Record",
              "Object",
              "Table",
              "Inputs",
              "Output",
              "Pipeline"));

  private RecordSource() {
    Stream.of(Column.Kind.values()).forEach(kind -> typeNames.add(kind.plain.getSimpleName()));
  }

  /** The record, which is named after the table's folder, and then those that it contains. */
  public static String of(String table, List<Column> columns) {
    RecordSource source = new RecordSource();
    var unused = source.record(table.substring(table.lastIndexOf('/') + 1), columns);
    return String.join("\n\n", source.records);
  }

  private String record(String wanted, List<Column> columns) {
    String words =
        Stream.of(wanted.split("[^A-Za-z0-9]+", -1))
            .filter(word -> !word.isEmpty())
            .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
            .collect(Collectors.joining());
    String name = unused(words.matches("[A-Z].*") ? words : "Row" + words, typeNames);
    int place = records.size();
    records.add("");
    Set<String> taken = new HashSet<>(RESERVED);
    List<String> components = new ArrayList<>();
    for (Column column : columns) {
      components.add("\n    " + component(column, taken));
    }
    records.set(place, "record " + name + "(" + String.join(",", components) + ") {}");
    return name;
  }

  private static String unused(String wanted, Set<String> taken) {
    String name = wanted;
    for (int number = 2; !taken.add(name); number++) {
      name = wanted + number;
    }
    return name;
  }

  private String component(Column column, Set<String> taken) {
    String plain = column.name().replaceAll("\\W+", "_");
    String name = unused(plain.matches("\\D.*") ? plain : "_" + plain, taken);
    String type =
        column.optional()
            ? "Optional<" + type(column.name(), column) + ">"
            : unboxed(type(column.name(), column));
    return (name.equals(column.name()) ? "" : "@ColumnName(" + PlainText.json(column.name()) + ") ")
        + digits(column)
            .map(
                one ->
                    "@Decimal(precision = %s, scale = %s) ".formatted(one.precision(), one.scale()))
            .orElse("")
        + type
        + " "
        + name;
  }

  /** The decimal that the component is, or has in its lists and maps. */
  private static Optional<Column> digits(Column column) {
    return switch (column.kind()) {
      case DECIMAL -> Optional.of(column).filter(one -> one.precision() <= 38);
      case LIST, MAP ->
          column.children().stream().flatMap(part -> digits(part).stream()).findFirst();
      default -> Optional.empty();
    };
  }

  private String type(String name, Column column) {
    return switch (column.kind()) {
      case LIST -> "List<" + type(name, column.child(0)) + ">";
      case MAP ->
          "Map<" + type(name + " key", column.child(0)) + ", " + type(name, column.child(1)) + ">";
      case RECORD -> record(name, column.children());
      default -> column.typeName();
    };
  }

  private static String unboxed(String type) {
    return switch (type) {
      case "Integer" -> "int";
      case "Long", "Float", "Double", "Boolean" -> type.toLowerCase(Locale.ROOT);
      default -> type;
    };
  }
}
