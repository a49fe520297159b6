package dev.troupe.mapreduce.task.check;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.ColumnNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** The Optionals of a record, at any depth, for which no file has shown a column so far. */
final class UnseenColumns {

  /** The parameter that names the columns which all files may lack. */
  static final String ABSENT = "input.absent-columns";

  private static final int MAX_UNREAD = 1_000;
  private static final int MAX_NAMED = 5;

  /** A component, behind the names of those that it lies in, each with a dot. */
  private record Place(String prefix, String name) {}

  private final Column row;
  private final Set<Place> unseen = new LinkedHashSet<>();

  /** The stored names that no component reads, by their prefix. */
  private final Map<String, Set<String>> unread = new HashMap<>();

  private List<Column> last;

  UnseenColumns(Column row, List<String> absent) {
    this.row = row;
    addOptionals(row, "");
    unseen.removeIf(place -> absent.contains(place.prefix + place.name));
  }

  private void addOptionals(Column column, String prefix) {
    for (Column child : column.children()) {
      boolean isField = column.kind() == Kind.RECORD;
      if (isField && child.optional()) {
        unseen.add(new Place(prefix, child.name()));
      }
      addOptionals(child, isField ? prefix + child.name() + "." : prefix);
    }
  }

  boolean isEmpty() {
    return unseen.isEmpty();
  }

  /** Whether one lies within a column, where in text only the values show it. */
  boolean hasNested() {
    return unseen.stream().anyMatch(place -> !place.prefix.isEmpty());
  }

  /** Takes the columns that a file declares. */
  void see(List<Column> columns) {
    see(row, Column.of("row", Kind.RECORD, columns), "");
  }

  /** Takes the columns that folders give. */
  void see(Map<String, String> folders) {
    see(row, folders, "");
  }

  /** Takes a row of text. */
  @SuppressWarnings("ReferenceEquality") // See Rows.columns.
  void see(List<Column> columns, Object[] values) {
    if (columns != last || hasNested()) {
      Map<String, Object> fields = new LinkedHashMap<>();
      IntStream.range(0, values.length).forEach(i -> fields.put(columns.get(i).name(), values[i]));
      see(row, fields, "");
    }
    last = columns;
  }

  /** Takes what is stored for a component: a declared column, or a plain value. */
  private void see(Column wanted, Object stored, String prefix) {
    if (wanted.children().isEmpty()) {
      return;
    }
    Object value = stored instanceof String json ? parsed(json) : stored;
    if (wanted.kind() != Kind.RECORD) {
      Column element = wanted.child(wanted.children().size() - 1);
      elements(value).forEach(one -> see(element, one, prefix));
      return;
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    if (value instanceof Column column && column.kind() == Kind.RECORD) {
      column.children().forEach(child -> fields.put(child.name(), child));
    } else if (value instanceof Map<?, ?> map) {
      map.forEach((name, own) -> fields.put(String.valueOf(name), own));
    }
    List<String> names = new ArrayList<>(fields.keySet());
    for (Column component : wanted.children()) {
      int index = ColumnNames.find(names, component.name());
      if (index >= 0) {
        unseen.remove(new Place(prefix, component.name()));
        see(component, fields.remove(names.get(index)), prefix + component.name() + ".");
      }
    }
    Set<String> others = unread.computeIfAbsent(prefix, first -> new LinkedHashSet<>());
    fields.keySet().stream().takeWhile(name -> others.size() < MAX_UNREAD).forEach(others::add);
  }

  private static Collection<?> elements(Object value) {
    if (value instanceof Column column && !column.children().isEmpty()) {
      return List.of(column.child(column.children().size() - 1));
    } else if (value instanceof Map<?, ?> map) {
      return map.values();
    }
    return value instanceof List<?> list ? list : List.of();
  }

  private static Object parsed(String json) {
    try {
      return JsonValue.parse(json).plain();
    } catch (IllegalArgumentException reportedByItsTask) {
      return null;
    }
  }

  /**
   * Throws an {@link InvalidJobException} for one that is still unseen. If the record reads all the
   * columns beside it, it cannot be another one misspelled.
   */
  void refuse(String inputs) {
    for (Place place : unseen) {
      List<String> nearest =
          unread.getOrDefault(place.prefix, Set.of()).stream()
              .sorted(Comparator.comparingInt(name -> ParameterCheck.distance(name, place.name)))
              .limit(MAX_NAMED)
              .toList();
      if (!nearest.isEmpty()) {
        String name = place.prefix + place.name;
        throw new InvalidJobException(
            "there is no column %s in %s, so that Optional of %s would always be empty; did you mean %s? If the column may be absent, say -D %s=%s"
                .formatted(
                    name,
                    inputs,
                    row.declared().getSimpleName(),
                    String.join(" or ", nearest),
                    ABSENT,
                    name));
      }
    }
  }
}
