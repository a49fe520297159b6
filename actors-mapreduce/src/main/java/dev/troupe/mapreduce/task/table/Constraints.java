package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The limits of a table's columns that only a file's footer can prove. A path has dots between the
 * names, and the parts of lists and maps are called {@code element}, {@code key} and {@code value}.
 *
 * @param bits of the whole numbers that are narrower than an int
 * @param lengths the most characters of strings
 */
public record Constraints(
    Map<String, Integer> bits, Set<String> notNull, Map<String, Integer> lengths) {
  public static final String PARAMETER = "job.output.constraints";

  /**
   * A file's note of the {@link #lengths} that its writer has checked. Parquet has no such type.
   */
  public static final String NOTE = "troupe.lengths";

  public static Constraints of(Map<String, String> parameters) {
    Constraints all = new Constraints(new TreeMap<>(), new TreeSet<>(), new TreeMap<>());
    JsonValue json = JsonValue.parse(parameters.getOrDefault(PARAMETER, "[{},[]]"));
    json.get(0).asMap().forEach((path, bits) -> all.bits.put(path, (int) bits.asLong()));
    json.get(1).asList().forEach(path -> all.notNull.add(path.asString()));
    if (json.asList().size() > 2) {
      json.get(2).asMap().forEach((path, max) -> all.lengths.put(path, (int) max.asLong()));
    }
    return all;
  }

  public Map<String, String> toParameters() {
    return bits.isEmpty() && notNull.isEmpty() && lengths.isEmpty()
        ? Map.of()
        : Map.of(PARAMETER, PlainText.json(List.of(bits, List.copyOf(notNull), lengths)));
  }

  /** The columns as a writer has to store them. */
  public List<Column> applyTo(List<Column> columns) {
    return columns.stream().map(column -> applyTo(column.name(), column)).toList();
  }

  private Column applyTo(String path, Column column) {
    List<Column> children = new ArrayList<>();
    for (Column child : column.children()) {
      children.add(applyTo(path + "." + nameOf(column, children.size()), child));
    }
    return new Column(
        column.name(),
        column.kind(),
        column.optional() && !notNull.contains(path),
        children,
        switch (column.kind()) {
          case INT -> bits.getOrDefault(path, 0);
          case STRING -> lengths.getOrDefault(path, column.precision());
          default -> column.precision();
        },
        column.scale(),
        column.declared());
  }

  private static String nameOf(Column parent, int child) {
    return switch (parent.kind()) {
      case LIST -> "element";
      case MAP -> child == 0 ? "key" : "value";
      default -> parent.child(child).name();
    };
  }

  /** The {@link #lengths} that were applied to these columns. */
  public static Map<String, Integer> lengthsIn(List<Column> columns) {
    Map<String, Integer> found = new TreeMap<>();
    columns.forEach(column -> addLengths(column.name(), column, found));
    return found;
  }

  private static void addLengths(String path, Column column, Map<String, Integer> found) {
    if (column.kind() == Column.Kind.STRING && column.precision() > 0) {
      found.put(path, column.precision());
    }
    for (int i = 0; i < column.children().size(); i++) {
      addLengths(path + "." + nameOf(column, i), column.child(i), found);
    }
  }

  /** A path whose limit a file with these other constraints may break. */
  public Optional<String> unprovenBy(Constraints file) {
    return Stream.of(
            lengths.keySet().stream()
                .filter(path -> !lengths.get(path).equals(file.lengths.get(path))),
            bits.keySet().stream().filter(path -> !bits.get(path).equals(file.bits.get(path))),
            notNull.stream().filter(path -> !file.notNull.contains(path)))
        .flatMap(paths -> paths)
        .findFirst();
  }
}
