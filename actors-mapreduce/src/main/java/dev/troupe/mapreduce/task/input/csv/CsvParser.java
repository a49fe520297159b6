package dev.troupe.mapreduce.task.input.csv;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import de.siegmar.fastcsv.reader.StringArrayHandler;
import dev.troupe.mapreduce.task.input.BadInput;
import dev.troupe.mapreduce.task.input.LineReader;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Takes the row that has begun in {@link CsvLines} apart into its fields, with FastCSV. */
final class CsvParser {

  private static final int MAX_FIELDS = 100_000;

  private final LineReader reader;
  private final CsvLines lines;
  private final CsvOptions options;
  private final char separator;
  private final BadInput bad;

  /** Null until it is needed, and after it has failed. */
  private Iterator<String[]> parser;

  private List<String> fields;

  /** Whether a row has shown that the file's writer quotes. */
  private boolean usesQuoting;

  CsvParser(LineReader reader, CsvLines lines, CsvOptions options, char separator, BadInput bad) {
    this.reader = reader;
    this.lines = lines;
    this.options = options;
    this.separator = separator;
    this.bad = bad;
  }

  List<String> fields() {
    return fields;
  }

  boolean usesQuoting() {
    return usesQuoting;
  }

  /** Goes on where the parser of the rows before has ended. */
  void resume(CsvCuts.Cut cut) {
    usesQuoting = cut.usesQuoting();
  }

  /** Whether the last row had broken quotes, so that each of its lines may have been a row. */
  boolean hasFailed() {
    return parser == null;
  }

  /**
   * Reads the row into {@link #fields}, or says what is wrong with it.
   *
   * @param width of the file's rows; none for its first
   */
  Optional<String> parse(OptionalInt width) {
    if (options.quote() == CsvOptions.Quote.NONE) {
      fields = CsvQuotes.split(lines.text(), separator, MAX_FIELDS);
      return fields.size() > MAX_FIELDS
          ? Optional.of("this row has more than " + MAX_FIELDS + " fields")
          : malformed();
    } else if (lines.text().isEmpty()) {
      fields = List.of("");
      return Optional.empty();
    }
    Optional<String> problem = parseQuoted();
    if (!options.doubtsQuotes(separator) || !CsvQuotes.hasQuotedField(lines.text(), separator)) {
      return problem;
    }
    if (width.isPresent() || problem.isEmpty()) {
      refuseSwallowedRows(width.orElseGet(() -> fields.size()));
    }
    if (problem.isEmpty() && !usesQuoting) {
      refuseNeedlessQuotes(width.isEmpty() && options.header());
    }
    return problem.map(what -> what + CsvQuotes.HOW_TO_SWITCH_OFF);
  }

  /** Quotes that the field would not need may as well belong to its value. */
  private void refuseNeedlessQuotes(boolean isHeader) {
    String row = lines.text();
    usesQuoting =
        isHeader
            || lines.count() > 1
            || row.contains("\"\"")
            || options.backslash()
            || CsvQuotes.split(row, separator, MAX_FIELDS).size() != fields.size();
    if (!usesQuoting) {
      throw bad.failure(
          lines.place(),
          "a field is in quotes, but files with this separator often have no quoting%s, and -D %s=double drops them"
              .formatted(CsvQuotes.HOW_TO_SWITCH_OFF, CsvOptions.QUOTE));
    }
  }

  private void refuseSwallowedRows(int width) {
    if (CsvQuotes.mayBeSeveralRows(lines.text(), separator, width, options.uneven())) {
      throw bad.failure(
          lines.place(),
          "a quote joins %s lines that look like rows of their own%s, and -D %s=double joins them"
              .formatted(lines.count(), CsvQuotes.HOW_TO_SWITCH_OFF, CsvOptions.QUOTE));
    }
  }

  private Optional<String> malformed() {
    return lines.isMalformed() ? Optional.of(reader.noText()) : Optional.empty();
  }

  private Optional<String> parseQuoted() {
    if (parser == null) {
      parser = parser();
    }
    try {
      fields = List.of(parser.next());
      return malformed();
    } catch (CsvParseException e) {
      // The parser wraps whatever its input throws.
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      } else if (e.getCause() instanceof Error cause) {
        throw cause;
      }
      parser = null;
      return Optional.of(lines.isExhausted() ? "a quoted field is never closed" : explained(e));
    }
  }

  /** {@link CsvLines} bounds the size of a row. */
  private Iterator<String[]> parser() {
    return CsvReader.builder()
        .fieldSeparator(separator)
        .skipEmptyLines(false)
        .allowUnclosedQuote(false)
        .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
        .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
        .maxBufferSize(Integer.MAX_VALUE)
        .build(
            StringArrayHandler.builder()
                .maxFields(MAX_FIELDS)
                .maxRecordSize(Integer.MAX_VALUE)
                .maxFieldSize(Integer.MAX_VALUE)
                .build(),
            lines)
        .iterator();
  }

  /** The parser counts only the lines that it has got, so its own line number is left out. */
  private String explained(CsvParseException e) {
    String what = e.getMessage().replaceAll(" ?\\(?(record )?starting at line \\d+\\)?", "");
    return "this row is no CSV: "
        + what
        + (lines.text().contains("\\\"") && !options.backslash()
            ? "; -D %s=backslash reads \\\" as a quote".formatted(CsvOptions.ESCAPE)
            : "");
  }
}
