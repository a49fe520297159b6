package dev.troupe.mapreduce.task.input.csv;

import dev.troupe.mapreduce.api.Parameters;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What a job says about its CSV.
 *
 * @param separator none if each file is to tell
 * @param header whether the first row names the columns
 * @param doubtsHeader whether that is only the default, and not the job's own word
 * @param repeated what becomes of a row that repeats the header: fail, skip or data
 * @param skipLines how many lines stand above the first row
 * @param backslash whether a backslash escapes quotes, as in what Spark writes
 * @param uneven whether rows may differ in their number of fields
 * @param multiline whether fields may have line breaks, so that a file cannot be divided
 */
public record CsvOptions(
    Optional<Character> separator,
    boolean header,
    boolean doubtsHeader,
    String repeated,
    long skipLines,
    boolean backslash,
    boolean uneven,
    boolean multiline,
    Quote quote) {

  /** Whether a field that begins with a double quote is quoted. */
  enum Quote {
    /** It is, unless the file may as well be an export without quoting, which is refused. */
    AUTO,
    DOUBLE,
    NONE
  }

  public static final String NONE = "none";
  public static final String QUOTE = "csv.quote";

  public static final String SEPARATOR = "csv.separator";
  public static final String HEADER = "csv.header";
  public static final String REPEATED = "csv.repeated-header";
  public static final String SKIP_LINES = "csv.skip-lines";
  public static final String ESCAPE = "csv.escape";
  public static final String UNEVEN = "csv.uneven";
  public static final String MULTILINE = "csv.multiline";

  public static CsvOptions of(Parameters parameters) {
    long skipLines = parameters.get(SKIP_LINES, 0);
    if (skipLines < 0) {
      throw new IllegalArgumentException(SKIP_LINES + " must be 0 or more, not " + skipLines);
    }
    Quote quote =
        Quote.valueOf(parameters.choice(QUOTE, "auto", "double", NONE).toUpperCase(Locale.ROOT));
    String[] escapes =
        quote == Quote.NONE ? new String[] {NONE} : new String[] {"quote", "backslash"};
    return new CsvOptions(
        Optional.ofNullable(parameters.asMap().get(SEPARATOR)).map(CsvOptions::separator),
        parameters.choice(HEADER, "true", "false").equals("true"),
        !parameters.asMap().containsKey(HEADER),
        parameters.choice(REPEATED, "fail", "skip", "data"),
        skipLines,
        parameters.choice(ESCAPE, escapes).equals("backslash"),
        parameters.choice(UNEVEN, "false", "true").equals("true"),
        parameters.choice(MULTILINE, "true", "false").equals("true"),
        quote);
  }

  /** Databases export with tabs, bars or control characters, and then do not quote. */
  boolean doubtsQuotes(char found) {
    return quote == Quote.AUTO && found != ',' && found != ';';
  }

  private static char separator(String value) {
    if (List.of("tab", "\\t").contains(value)) {
      return '\t';
    }
    if (value.length() != 1 || "\"\r\n".contains(value)) {
      throw new IllegalArgumentException(
          "%s must be tab, or one character that is no quote or line end, not '%s'"
              .formatted(SEPARATOR, value));
    }
    return value.charAt(0);
  }
}
