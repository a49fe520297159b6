package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.input.csv.CsvOptions;
import java.util.Locale;
import java.util.Map;

/** Parameters of a job that decide how its input is read. */
public final class InputParameters {

  /** Character set of text that does not say it by a byte-order mark. */
  public static final String ENCODING = "input.encoding";

  /** What becomes of bytes that are no text: {@code fail}, or {@code replace} by U+FFFD. */
  public static final String MALFORMED = "input.malformed";

  /** The most bytes that a record, or a key or value that is emitted, may have. */
  public static final String MAX_RECORD = "record.max-bytes";

  private static final int DEFAULT_MAX_RECORD = 16 << 20;
  private static final int LARGEST = 1 << 29;

  private InputParameters() {}

  /** What {@link #MAX_RECORD} says, within its bounds. */
  public static int maxRecord(Parameters parameters) {
    long bytes = parameters.get(MAX_RECORD, DEFAULT_MAX_RECORD);
    if (bytes < 1 || bytes > LARGEST) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT, "%s must be from 1 to %,d, not %,d", MAX_RECORD, LARGEST, bytes));
    }
    return (int) bytes;
  }

  /** Further parameters that follow from these: CSV without quotes has no escape. */
  public static Map<String, String> implied(Parameters parameters) {
    return parameters.get(CsvOptions.QUOTE, "").equals(CsvOptions.NONE)
            && parameters.get(CsvOptions.ESCAPE, "quote").equals("quote")
        ? Map.of(CsvOptions.ESCAPE, CsvOptions.NONE)
        : Map.of();
  }

  /** Whether a file that seems binary is read as text all the same. */
  static boolean takesBinary(Parameters parameters) {
    return parameters.choice("input.binary", "fail", "text").equals("text");
  }

  /** Whether the last counts if an object of JSON has a name twice. */
  static boolean takesLastField(Parameters parameters) {
    return parameters.choice("input.duplicate-fields", "fail", "last").equals("last");
  }

  static boolean replacesMalformed(Parameters parameters) {
    return parameters.choice(MALFORMED, "fail", "replace").equals("replace");
  }

  /** Whether a map task may read its node's replica itself, in place of a copy. */
  public static boolean readsOwnReplica(Parameters parameters) {
    return parameters.choice("input.own-replica", "true", "false").equals("true");
  }
}
