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
import org.apache.pekko.annotation.InternalApi;

/**
 * The limits of a table's columns that only a file's schema can prove. A path has dots between the
 * names, and the parts of lists and maps are called {@code element}, {@code key} and {@code value}.
 *
 * @param bits of the whole numbers that are narrower than an int
 */
@InternalApi
public record Constraints(Map<String, Integer> bits, Set<String> notNull) {
  public static final String PARAMETER = "job.output.constraints";

  public static Constraints of(Map<String, String> parameters) {
    Constraints all = new Constraints(new TreeMap<>(), new TreeSet<>());
    JsonValue json = JsonValue.parse(parameters.getOrDefault(PARAMETER, "[{},[]]"));
    json.get(0).asMap().forEach((path, bits) -> all.bits.put(path, (int) bits.asLong()));
    json.get(1).asList().forEach(path -> all.notNull.add(path.asString()));
    return all;
  }

  public Map<String, String> toParameters() {
    return bits.isEmpty() && notNull.isEmpty()
        ? Map.of()
        : Map.of(PARAMETER, PlainText.json(List.of(bits, List.copyOf(notNull))));
  }

  /** The columns as a writer has to store them. */
  public List<Column> applyTo(List<Column> columns) {
    return columns.stream().map(column -> applyTo(column.name(), column)).toList();
  }

  private Column applyTo(String path, Column column) {
    List<Column> children = new ArrayList<>();
    for (Column child : column.children()) {
      String name =
          switch (column.kind()) {
            case LIST -> "element";
            case MAP -> children.isEmpty() ? "key" : "value";
            default -> child.name();
          };
      children.add(applyTo(path + "." + name, child));
    }
    return new Column(
        column.name(),
        column.kind(),
        column.optional() && !notNull.contains(path),
        children,
        column.kind() == Column.Kind.INT ? bits.getOrDefault(path, 0) : column.precision(),
        column.scale(),
        column.declared());
  }

  /** A path whose limit a file with these other constraints may break. */
  public Optional<String> unprovenBy(Constraints file) {
    return Stream.concat(
            bits.keySet().stream().filter(path -> !bits.get(path).equals(file.bits.get(path))),
            notNull.stream().filter(path -> !file.notNull.contains(path)))
        .findFirst();
  }
}
