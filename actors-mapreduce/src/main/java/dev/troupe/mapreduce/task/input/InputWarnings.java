package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.commit.CommitNotes;
import dev.troupe.mapreduce.task.table.ColumnWarning;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.LoggerFactory;

/** Turns what the tasks have counted about doubtful input into warnings. */
@InternalApi
public final class InputWarnings {
  static final String QUOTED_ROWS = "rows whose quotes were taken for quoting";

  static final String DOUBTFUL_HEADERS = "files whose first row may be no header";
  static final String REPEATED_HEADERS = "rows that repeat the header";

  /** Begins a counter of a pipeline's summary, whose name goes on with a whole warning. */
  public static final String OF_PIPELINE = "warning: ";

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

  /** Whether the counter is one of these, which have a limit of their own. */
  public static boolean isWarning(String counter) {
    return counter.startsWith(BINARY)
        || List.of(QUOTED_ROWS, DOUBTFUL_HEADERS, REPEATED_HEADERS).contains(counter);
  }

  /** Adds such a counter to a job's sums, which name only the first few files. */
  public static void add(SortedMap<String, Long> sums, String counter, long amount) {
    boolean full =
        counter.startsWith(BINARY)
            && !sums.containsKey(counter)
            && sums.subMap(BINARY, BINARY + Character.MAX_VALUE).size() >= MOST_NAMED;
    if (!full) {
      sums.merge(counter, amount, Long::sum);
    }
  }

  /** Logs the warnings for a program that has no terminal, and returns the counters. */
  public static SortedMap<String, Long> logged(String job, SortedMap<String, Long> counters) {
    of(counters)
        .forEach(text -> LoggerFactory.getLogger(InputWarnings.class).warn("{}: {}", job, text));
    return counters;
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
    if (counters.containsKey(DOUBTFUL_HEADERS)) {
      warnings.add(
          "a first row that looks like data or a title was taken for the header; -D csv.header=false"
              + " or -D csv.skip-lines=N mends that, and -D csv.header=true ends this warning");
    }
    if (counters.containsKey(REPEATED_HEADERS)) {
      warnings.add(
          "rows that repeat the header were read as data; -D csv.header=true ends this warning");
    }
    counters.keySet().forEach(name -> ColumnWarning.text(name).ifPresent(warnings::add));
    counters.keySet().stream()
        .filter(name -> name.startsWith(OF_PIPELINE))
        .forEach(name -> warnings.add(name.substring(OF_PIPELINE.length())));
    counters.keySet().stream().filter(CommitNotes::isChange).forEach(warnings::add);
    return warnings;
  }
}
