package dev.troupe.mapreduce.delta;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An action of the log, or an object within one, in the plain values that both JSON and Parquet
 * give. A required field that is missing, or of another type, throws an {@link
 * IllegalArgumentException}.
 */
record Action(Map<?, ?> fields) {

  /** From names and values in turn, which keep their order. */
  static Action of(Object... namesAndValues) {
    Map<Object, Object> fields = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      Object value = namesAndValues[i + 1];
      fields.put(namesAndValues[i], value instanceof Action inner ? inner.fields : value);
    }
    return new Action(fields);
  }

  boolean has(String name) {
    return fields.get(name) != null;
  }

  String text(String name) {
    return required(name, String.class);
  }

  String textOr(String name, String otherwise) {
    return has(name) ? text(name) : otherwise;
  }

  long number(String name) {
    return required(name, Number.class).longValue();
  }

  boolean isTrue(String name) {
    return String.valueOf(fields.get(name)).equalsIgnoreCase("true");
  }

  /** An empty one if it is missing. */
  Action object(String name) {
    return new Action(has(name) ? required(name, Map.class) : Map.of());
  }

  /** None if it is missing. */
  List<String> texts(String name) {
    return list(name).stream().map(String::valueOf).toList();
  }

  List<Action> objects(String name) {
    return list(name).stream().map(one -> Action.of(name, one).object(name)).toList();
  }

  private List<?> list(String name) {
    return has(name) ? required(name, List.class) : List.of();
  }

  private <T> T required(String name, Class<T> type) {
    Object value = fields.get(name);
    if (!type.isInstance(value)) {
      throw new IllegalArgumentException("the field " + name + " is missing, or of a wrong type");
    }
    return type.cast(value);
  }

  Action with(String name, Object value) {
    Map<Object, Object> changed = new LinkedHashMap<>(fields);
    changed.put(name, value);
    return new Action(changed);
  }
}
