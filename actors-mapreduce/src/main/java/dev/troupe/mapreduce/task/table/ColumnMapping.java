package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.JsonValue;
import java.util.List;
import java.util.Map;

/**
 * The names and ids under which a table's files store its columns. A column keeps them when it is
 * renamed, and a new column never gets those of a dropped one.
 *
 * @param byId whether a reader goes by the ids, and not by the stored names
 * @param fields none if the files have the table's own names
 */
public record ColumnMapping(boolean byId, List<Field> fields) {
  public static final ColumnMapping NONE = new ColumnMapping(false, List.of());

  /** The parameter with the mapping of the table that a job writes to. */
  public static final String OF_OUTPUT = "job.output.column-mapping";

  /** A record whose stored fields were all dropped keeps one, which tells whether it is null. */
  public static final String DROPPED = "\0dropped";

  /**
   * A column, or a part of one.
   *
   * @param name empty for the element of a list, and for the key and value of a map
   * @param children as {@link Column#children}
   */
  public record Field(String name, String stored, int id, List<Field> children) {
    private List<Object> toPlain() {
      return List.of(name, stored, id, children.stream().map(Field::toPlain).toList());
    }

    private static Field parse(JsonValue json) {
      return new Field(
          json.get(0).asString(),
          json.get(1).asString(),
          (int) json.get(2).asLong(),
          json.get(3).asList().stream().map(Field::parse).toList());
    }
  }

  public boolean isNone() {
    return fields.isEmpty();
  }

  /** The name under which the files and the log know a column. */
  public String stored(String column) {
    return fields.stream()
        .filter(field -> field.name().equals(column))
        .map(Field::stored)
        .findFirst()
        .orElse(column);
  }

  /** The mapping of the job's output. */
  public static ColumnMapping ofOutput(Map<String, String> parameters) {
    return parameters.containsKey(OF_OUTPUT)
        ? parse(JsonValue.parse(parameters.get(OF_OUTPUT)))
        : NONE;
  }

  /** For JSON, which {@link #parse} reads. */
  public List<Object> toPlain() {
    return List.of(byId, fields.stream().map(Field::toPlain).toList());
  }

  public static ColumnMapping parse(JsonValue json) {
    return new ColumnMapping(
        Boolean.TRUE.equals(json.get(0).plain()),
        json.get(1).asList().stream().map(Field::parse).toList());
  }
}
