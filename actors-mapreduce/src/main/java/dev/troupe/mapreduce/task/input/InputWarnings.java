package dev.troupe.mapreduce.task.input;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.apache.pekko.annotation.InternalApi;

/** Turns what the tasks have counted about doubtful input into warnings. */
@InternalApi
public final class InputWarnings {
  static final String QUOTED_ROWS = "rows whose quotes were taken for quoting";

  private static final String BINARY = "binary file read as text: ";

  /** A counter's name is short. */
  private static final int LONGEST_PATH = 160;

  private static final int MOST_NAMED = 10;

  private InputWarnings() {}

  /** The counter that names a binary file. */
  public static String binary(String path) {
    return BINARY
        + (path.length() <= LONGEST_PATH
            ? path
            : "..." + path.substring(path.length() - LONGEST_PATH));
  }

  /** For a job that has ended with these counters. */
  public static List<String> of(SortedMap<String, Long> counters) {
    List<String> warnings = new ArrayList<>();
    counters.keySet().stream()
        .filter(name -> name.startsWith(BINARY))
        .limit(MOST_NAMED)
        .forEach(
            name ->
                warnings.add(
                    name.substring(BINARY.length())
                        + " seems to be binary, but was read as lines of text"));
    if (counters.containsKey(QUOTED_ROWS)) {
      warnings.add(
          "quotes were taken for quoting, though files with this separator often have none"
              + CsvQuotes.HOW_TO_SWITCH_OFF
              + ", and -D csv.quote=double ends this warning");
    }
    return warnings;
  }
}
