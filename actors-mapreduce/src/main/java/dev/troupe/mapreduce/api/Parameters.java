package dev.troupe.mapreduce.api;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.annotation.InternalApi;

/** What {@code -D name=value} has set. */
public final class Parameters {

  private final SortedMap<String, String> values;

  public Parameters(Map<String, String> values) {
    this.values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
  }

  /** The value, or this one if none was set. */
  public String get(String name, String otherwise) {
    return values.getOrDefault(name, otherwise);
  }

  /** The value; without one the job fails, and says so. */
  public String get(String name) {
    String value = values.get(name);
    if (value == null) {
      throw new IllegalArgumentException(
          "the job needs the parameter " + name + ": -D " + name + "=...");
    }
    return value;
  }

  /** The value as a whole number, or this one if none was set. */
  public long get(String name, long otherwise) {
    String value = values.get(name);
    if (value == null) {
      return otherwise;
    }
    try {
      return Long.parseLong(value.strip());
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "the parameter " + name + " must be a whole number, not '" + value + "'", e);
    }
  }

  /** Which of these values the parameter has; the first if it is not set. */
  @InternalApi
  public String choice(String name, String... choices) {
    String value = get(name, choices[0]);
    if (!List.of(choices).contains(value)) {
      throw new IllegalArgumentException(
          "%s must be %s, not '%s'".formatted(name, String.join(" or ", choices), value));
    }
    return value;
  }

  public SortedMap<String, String> asMap() {
    return values;
  }

  /** A sorted copy of some parameters, in which those of the second map are set. */
  @InternalApi
  public static Map<String, String> joined(Map<String, String> some, Map<String, String> winning) {
    Map<String, String> all = new TreeMap<>(some);
    all.putAll(winning);
    return all;
  }
}
