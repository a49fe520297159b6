package dev.troupe.mapreduce.task.input.csv;

import dev.troupe.mapreduce.task.input.BadInput;
import dev.troupe.mapreduce.task.input.InputParameters;
import dev.troupe.mapreduce.task.input.LineReader;
import java.io.Reader;
import java.util.Locale;

/**
 * Hands the parser the lines of one row, each only when it asks for more. So we know which lines
 * make the row: where it begins, how long it is, and how it stands in the file.
 */
final class CsvLines extends Reader {

  private final LineReader lines;
  private final CsvOptions options;
  private final int maxRecord;
  private final BadInput bad;

  /** What the parser is to get, and how much of it it has got. */
  private final StringBuilder input = new StringBuilder();

  private int handed;

  private final StringBuilder text = new StringBuilder();
  private BadInput.Place place;
  private String ending;
  private long bytes;
  private int count;
  private boolean malformed;
  private boolean exhausted;
  private boolean quoted;

  CsvLines(LineReader lines, CsvOptions options, int maxRecord, BadInput bad) {
    this.lines = lines;
    this.options = options;
    this.maxRecord = maxRecord;
    this.bad = bad;
  }

  /** Begins a row with the next line, which may be blank; false at the end. */
  boolean begin() {
    input.setLength(0);
    text.setLength(0);
    handed = 0;
    ending = "";
    bytes = 0;
    count = 0;
    malformed = false;
    quoted = false;
    return addLine();
  }

  /** Adds the next line to the row; false at the end. */
  boolean addLine() {
    if (count > 0 && !options.multiline()) {
      // The next split may take the rest of the field for a row, so this row cannot be skipped.
      throw bad.failure(
          place,
          "a quoted field goes on beyond its line, but the job has -D %s=false"
                  .formatted(CsvOptions.MULTILINE)
              + CsvQuotes.HOW_TO_SWITCH_OFF);
    }
    exhausted = !lines.nextOfAny();
    if (exhausted) {
      return false;
    }
    if (count++ == 0) {
      place = lines.place();
    }
    bytes += ending.length() + (lines.isTooLong() ? maxRecord + 1 : lines.storedLength());
    if (bytes > maxRecord) {
      // Nor can this one, because its end is not known.
      throw bad.failure(
          place,
          String.format(
              Locale.ROOT,
              "a row of more than %,d bytes; is a closing quote missing? -D %s=N allows more",
              maxRecord,
              InputParameters.MAX_RECORD));
    }
    malformed |= lines.isMalformed();
    text.append(ending).append(lines.value());
    ending = lines.ending().isEmpty() ? "\n" : lines.ending();
    input.delete(0, handed);
    handed = 0;
    input.append(options.backslash() ? unescaped(lines.value()) : lines.value()).append(ending);
    return true;
  }

  /** Rewrites a backslash's escapes within quotes as RFC 4180 has them. */
  private String unescaped(String line) {
    StringBuilder out = new StringBuilder(line.length());
    int at = 0;
    while (at < line.length()) {
      if (quoted && (line.startsWith("\\\"", at) || line.startsWith("\\\\", at))) {
        out.append(line.charAt(at + 1) == '"' ? "\"\"" : "\\");
        at += 2;
      } else {
        quoted ^= line.charAt(at) == '"';
        out.append(line.charAt(at++));
      }
    }
    return out.toString();
  }

  /** Finds the separator from the row that has begun, and adds all its lines for that. */
  CsvSeparator separators() {
    CsvSeparator separators = new CsvSeparator();
    if (options.quote() == CsvOptions.Quote.NONE) {
      separators.add(text().replace("\"", ""));
      return separators;
    }
    int seen = 0;
    while (separators.add(input.substring(seen))) {
      seen = input.length();
      if (!addLine()) {
        break;
      }
    }
    return separators;
  }

  @Override
  public int read(char[] into, int offset, int length) {
    if (handed == input.length() && !addLine()) {
      return -1;
    }
    int given = Math.min(length, input.length() - handed);
    input.getChars(handed, handed + given, into, offset);
    handed += given;
    return given;
  }

  /** The row so far, as it is in the file. */
  String text() {
    return count == 1 ? lines.value() : text.toString();
  }

  BadInput.Place place() {
    return place;
  }

  /** How many lines the row has so far. */
  int count() {
    return count;
  }

  boolean isMalformed() {
    return malformed;
  }

  /** Whether the file has ended within the row. */
  boolean isExhausted() {
    return exhausted;
  }

  /** The lines belong to their reader. */
  @Override
  public void close() {}
}
