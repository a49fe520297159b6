package dev.troupe.mapreduce.migration;

import dev.troupe.mapreduce.api.Parameters;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes a worker of 0.6 fail a job whose parameters it would ignore, and so write or read other
 * values. The mark goes into a parameter that it does check.
 */
public final class ValueMarks {

  /** No pattern of a date has a #. */
  private static final String MARK = " #0.7";

  private ValueMarks() {}

  /** The name of an output's compression, marked if the user has chosen the form of its CSV. */
  public static String ofCompression(String name, Parameters parameters) {
    Map<String, String> all = parameters.asMap();
    return all.containsKey("output.separator") || all.containsKey("output.decimal")
        ? name + MARK
        : name;
  }

  /** The marked patterns of a job that names the century of its years. */
  public static Map<String, String> ofPatterns(Parameters parameters) {
    Map<String, String> all = parameters.asMap();
    return Stream.of("input.date-format", "input.timestamp-format")
        .filter(name -> all.containsKey(name) && all.containsKey("input.first-year"))
        .collect(Collectors.toMap(name -> name, name -> without(all.get(name)) + MARK));
  }

  public static String without(String value) {
    return value.replace(MARK, "");
  }
}
