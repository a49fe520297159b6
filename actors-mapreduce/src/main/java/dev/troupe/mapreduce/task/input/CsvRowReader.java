package dev.troupe.mapreduce.task.input;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import de.siegmar.fastcsv.reader.StringArrayHandler;
import dev.troupe.mapreduce.api.CsvRow;
import dev.troupe.mapreduce.task.Counters;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Rows of CSV (RFC 4180), which FastCSV parses. Only a table has rows without any content. */
final class CsvRowReader implements RecordReader<Long, CsvRow> {

  private static final int MOST_FIELDS = 100_000;

  /**
   * What the top of a file says about its rows.
   *
   * @param names none if it has no header
   * @param width the number of fields
   * @param dataFrom lines that begin before this offset are no data
   */
  record Layout(char separator, List<String> names, int width, long dataFrom) {
    static final Layout NO_ROWS = new Layout(',', List.of(), 0, Long.MAX_VALUE);
  }

  private final LineReader reader;
  private final CsvLines lines;
  private final CsvOptions options;
  private final BadInput bad;

  /** Null until it is known. */
  private Layout layout;

  /** Null until it is needed, and after it has failed. */
  private Iterator<String[]> parser;

  private List<String> fields;
  private CsvRow row;
  private boolean keepsEmptyRows;

  /**
   * Makes a reader.
   *
   * @param layout none if the split is the whole file
   */
  CsvRowReader(
      LineReader reader, Optional<Layout> layout, CsvOptions options, int maxRecord, BadInput bad) {
    this.reader = reader;
    this.layout = layout.orElse(null);
    this.options = options;
    this.bad = bad;
    lines = new CsvLines(reader, options, maxRecord, bad);
  }

  @Override
  public boolean next() {
    if (layout == null) {
      if (readLayout().isEmpty()) {
        return false;
      }
      if (!options.header()) {
        return accept();
      }
    }
    while (lines.begin()) {
      if (lines.place().offset() >= layout.dataFrom() && !isBlank() && readRow()) {
        return true;
      }
    }
    return false;
  }

  /** Reads up to the first row, and that; nothing if there is no row. */
  Optional<Layout> readLayout() {
    boolean more = lines.begin();
    Optional<Character> hint = more ? CsvSeparator.hint(lines.text()) : Optional.empty();
    long above = options.skipLines() + (hint.isPresent() ? 1 : 0);
    for (; more; more = lines.begin()) {
      if (above-- <= 0 && !isBlank()) {
        char separator = options.separator().or(() -> hint).orElseGet(this::findSeparator);
        parser = null;
        Optional<String> problem = parse(separator);
        if (problem.isPresent()) {
          throw bad.failure(lines.place(), problem.get());
        }
        if (!isEmptyRow()) {
          long dataFrom = lines.place().offset() + (options.header() ? 1 : 0);
          layout = new Layout(separator, names(), fields.size(), dataFrom);
          break;
        }
      }
    }
    return Optional.ofNullable(layout);
  }

  private char findSeparator() {
    CsvSeparator separators = lines.separators();
    return separators
        .choose(options.header() && lines.count() == 1)
        .orElseThrow(
            () ->
                bad.failure(
                    lines.place(),
                    "the first row has several possible separators; -D %s=... says which it is"
                        .formatted(CsvOptions.SEPARATOR)));
  }

  private List<String> names() {
    if (!options.header()) {
      return List.of();
    }
    List<String> names = List.copyOf(fields.stream().map(String::strip).toList());
    if (names.size() > 2 && names.stream().skip(1).allMatch(String::isEmpty)) {
      throw bad.failure(
          lines.place(),
          "only the first column has a name; if this is a title, -D %s=N passes over N lines"
              .formatted(CsvOptions.SKIP_LINES));
    }
    return names;
  }

  /** False if the row that has begun is no record. */
  private boolean readRow() {
    Optional<String> problem = parse(layout.separator());
    if (problem.isEmpty() && !(keepsEmptyRows && fields.size() == layout.width()) && isEmptyRow()) {
      return false;
    }
    problem = problem.or(this::wrongWidth);
    if (problem.isEmpty()) {
      return accept();
    }
    // A stray quote makes one row of many. The count must not hide how many are lost.
    for (int i = parser == null ? lines.count() : 1; i > 0; i--) {
      bad.found(lines.place(), problem.get() + BadInput.HOW_TO_SKIP);
    }
    return false;
  }

  /** Reads the row that has begun into {@link #fields}, or says what is wrong with it. */
  private Optional<String> parse(char separator) {
    if (options.quote() == CsvOptions.Quote.NONE) {
      fields = CsvQuotes.split(lines.text(), separator, MOST_FIELDS);
      return fields.size() > MOST_FIELDS
          ? Optional.of("this row has more than " + MOST_FIELDS + " fields")
          : malformed();
    }
    Optional<String> problem = parseQuoted(separator);
    if (!options.doubtsQuotes(separator) || !CsvQuotes.hasQuotedField(lines.text(), separator)) {
      return problem;
    }
    if (layout != null || problem.isEmpty()) {
      refuseSwallowedRows(separator);
    }
    bad.count(InputWarnings.QUOTED_ROWS);
    return problem.map(what -> what + CsvQuotes.HOW_TO_SWITCH_OFF);
  }

  private void refuseSwallowedRows(char separator) {
    int width = layout == null ? fields.size() : layout.width();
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

  private Optional<String> parseQuoted(char separator) {
    if (parser == null) {
      parser = parser(separator);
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
  private Iterator<String[]> parser(char separator) {
    return CsvReader.builder()
        .fieldSeparator(separator)
        .skipEmptyLines(false)
        .allowUnclosedQuote(false)
        .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
        .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
        .maxBufferSize(Integer.MAX_VALUE)
        .build(
            StringArrayHandler.builder()
                .maxFields(MOST_FIELDS)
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

  private Optional<String> wrongWidth() {
    if (fields.size() == layout.width() || options.uneven()) {
      return Optional.empty();
    }
    return Optional.of(
        ("this row has %s fields, but the first has %s, separated by '%s'; -D %s=true allows that,"
                + " and -D %s=N passes over a title")
            .formatted(
                fields.size(),
                layout.width(),
                layout.separator() == '\t' ? "\\t" : layout.separator(),
                CsvOptions.UNEVEN,
                CsvOptions.SKIP_LINES));
  }

  /** In a table, a row of empty fields is one whose values are all missing. */
  void keepEmptyRows() {
    keepsEmptyRows = true;
  }

  char separator() {
    return layout.separator();
  }

  private boolean isBlank() {
    return lines.text().isBlank()
        && !(keepsEmptyRows && layout != null && lines.text().indexOf(layout.separator()) >= 0);
  }

  /** Counts the row if it is. */
  private boolean isEmptyRow() {
    for (String field : fields) {
      if (!field.isBlank()) {
        return false;
      }
    }
    bad.count(Counters.EMPTY_ROWS);
    return true;
  }

  private boolean accept() {
    List<String> all = fields;
    if (all.size() < layout.width()) {
      all = new ArrayList<>(fields);
      all.addAll(Collections.nCopies(layout.width() - fields.size(), ""));
    }
    row = new CsvRow(layout.names(), all, lines.text());
    return true;
  }

  @Override
  public String where() {
    return lines.place().with(lines.text());
  }

  @Override
  public Long key() {
    return lines.place().offset();
  }

  @Override
  public CsvRow value() {
    return row;
  }

  @Override
  public long bytesRead() {
    return reader.bytesRead();
  }

  @Override
  public void close() {
    reader.close();
  }
}
