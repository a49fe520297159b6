package dev.troupe.mapreduce.task.input.csv;

import dev.troupe.mapreduce.api.CsvRow;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.input.BadInput;
import dev.troupe.mapreduce.task.input.LineReader;
import dev.troupe.mapreduce.task.input.RecordReader;
import dev.troupe.mapreduce.task.scan.CsvScanner;
import dev.troupe.mapreduce.task.scan.Window;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Rows of CSV (RFC 4180). Only a table has rows without any content: there all their values are
 * missing, and with one column a blank line is such a row, as DuckDB and polars write it.
 */
public final class CsvRowReader implements RecordReader<Long, CsvRow> {

  private static final CsvRow BLANK = new CsvRow(List.of(), List.of(""), "");

  /**
   * What the top of a file says about its rows.
   *
   * @param names none if it has no header
   * @param width the number of fields
   * @param dataFrom lines that begin before this offset are no data
   * @param first the header, or else the first row
   */
  public record Layout(char separator, List<String> names, int width, long dataFrom, CsvRow first) {
    public static final Layout NO_ROWS = new Layout(',', List.of(), 0, Long.MAX_VALUE, BLANK);
  }

  private final LineReader reader;
  private final CsvLines lines;
  private final CsvOptions options;
  private final BadInput bad;

  private final Optional<List<String>> components;

  /** Null until it is known, like the parser. */
  private Layout layout;

  private CsvParser parser;

  /** Null without a header. */
  private CsvHeader header;

  private CsvCuts.Cut start = CsvCuts.Cut.TOP;
  private boolean begun;
  private boolean hasOnlyHeader;

  /** Without a header, the layout is read from a row, and blank lines above that may be rows. */
  private boolean firstRowWaits;

  private long blanksAbove;
  private long bytesOfBlank;
  private long offset;
  private List<String> fields;
  private CsvRow row;

  /**
   * Makes a reader.
   *
   * @param layout none if the split is the whole file
   * @param components of the job's record, if any; none unless the job reads a table
   */
  public CsvRowReader(
      LineReader reader,
      Optional<Layout> layout,
      CsvOptions options,
      Optional<List<String>> components,
      int maxRecord,
      BadInput bad) {
    this.reader = reader;
    this.layout = layout.orElse(null);
    this.options = options;
    this.components = components;
    this.bad = bad;
    lines = new CsvLines(reader, options, maxRecord, bad);
  }

  /** Comes before the first row of a split that begins at this cut. */
  public CsvRowReader from(CsvCuts.Cut cut) {
    start = cut;
    reader.followLines(cut.lines());
    return this;
  }

  /** Behind the current row. */
  CsvCuts.Cut position() {
    return new CsvCuts.Cut(reader.bytesRead(), reader.place().line(), parser.usesQuoting());
  }

  CsvOptions options() {
    return options;
  }

  @Override
  public boolean next() {
    if (!begun) {
      begin();
    }
    if (firstRowWaits) {
      return nextOfTop();
    }
    while (layout != null && lines.begin()) {
      if (lines.place().offset() < layout.dataFrom()) {
        watchIfHeader();
      } else if (!skipsBlankLine() && readRow()) {
        return true;
      }
    }
    if (header != null) {
      header.decide();
    }
    if (hasOnlyHeader) {
      bad.count(Counters.HEADER_ONLY_FILES);
      hasOnlyHeader = false;
    }
    return false;
  }

  private void begin() {
    begun = true;
    if (layout != null) {
      parser = new CsvParser(reader, lines, options, layout.separator(), bad);
      parser.resume(start);
      watchHeader(Optional.empty());
    } else if (readLayout().isPresent()) {
      firstRowWaits = !options.header();
      hasOnlyHeader = options.header();
      watchIfHeader();
    }
  }

  /** Of a divided file, the split that has the header also has the rows that may refute it. */
  private void watchIfHeader() {
    if (lines.place().offset() == layout.dataFrom() - 1) {
      watchHeader(Optional.of(where()));
    }
  }

  private void watchHeader(Optional<String> place) {
    if (options.header()) {
      header = new CsvHeader(layout.names(), options, place, components, bad);
    }
  }

  private boolean nextOfTop() {
    if (blanksAbove == 0) {
      firstRowWaits = false;
      return accept();
    }
    offset = lines.place().offset() - blanksAbove-- * bytesOfBlank;
    row = BLANK;
    return true;
  }

  /** Reads up to the first row, and that; nothing if there is no row. */
  public Optional<Layout> readLayout() {
    long firstBlank = 0;
    boolean more = lines.begin();
    Optional<Character> hint = more ? CsvSeparator.hint(lines.text()) : Optional.empty();
    more = hint.isPresent() ? lines.begin() : more;
    for (long above = options.skipLines(); more && above > 0; above--, more = lines.begin()) {
      bad.count(Counters.TITLE_LINES);
    }
    for (; more; more = lines.begin()) {
      if (lines.text().isBlank()) {
        firstBlank = blanksAbove++ == 0 ? lines.place().offset() : firstBlank;
      } else if (readsFirstRow(options.separator().or(() -> hint).orElseGet(this::findSeparator))) {
        break;
      }
    }
    if (blanksAbove > 0 && !options.header() && blankLinesAreRows()) {
      bytesOfBlank = (lines.place().offset() - firstBlank) / blanksAbove;
      layout = new Layout(layout.separator(), layout.names(), 1, firstBlank, layout.first());
    } else if (blanksAbove > 0) {
      bad.count(Counters.BLANK_LINES, blanksAbove);
      blanksAbove = 0;
    }
    return Optional.ofNullable(layout);
  }

  private boolean readsFirstRow(char separator) {
    parser = new CsvParser(reader, lines, options, separator, bad);
    Optional<String> problem = parser.parse(OptionalInt.empty());
    if (problem.isPresent()) {
      throw bad.failure(lines.place(), problem.get());
    }
    fields = parser.fields();
    if ((options.header() || !isTable()) && isEmptyRow()) {
      return false;
    }
    long dataFrom = lines.place().offset() + (options.header() ? 1 : 0);
    CsvRow first = new CsvRow(List.of(), fields, lines.text());
    layout = new Layout(separator, headerNames(), fields.size(), dataFrom, first);
    return true;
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

  private List<String> headerNames() {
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
    hasOnlyHeader = false;
    Optional<String> problem = parser.parse(OptionalInt.of(layout.width()));
    fields = parser.fields();
    if (problem.isEmpty()) {
      boolean fits = fields.size() == layout.width();
      if ((!(isTable() && fits) && isEmptyRow())
          || (header != null && !header.admits(fields, lines))) {
        return false;
      }
    }
    problem = problem.or(this::wrongWidth);
    if (problem.isEmpty()) {
      return accept();
    }
    // A stray quote makes one row of many. The count must not hide how many are lost.
    BadInput.Place place = lines.place();
    bad.found(place, problem.get() + BadInput.HOW_TO_SKIP);
    for (int i = 1; parser.hasFailed() && i < lines.count(); i++) {
      String line =
          place.line() > 0
              ? "line " + (place.line() + i)
              : i + " lines below byte " + place.offset();
      bad.found(line, "this line belongs to the broken row " + place);
    }
    return false;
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

  /** The names in the header, once {@link #next} was called; none without one. */
  public List<String> names() {
    return layout == null ? List.of() : layout.names();
  }

  public char separator() {
    return layout.separator();
  }

  /** Makes a table's values of the rows, once there is one. */
  public CsvFields fields(Parameters parameters) {
    return new CsvFields(options, CsvFields.trim(parameters), layout.separator(), layout.first());
  }

  /** Reads a table's plain rows in this reader's place; null if the file has none. */
  public CsvScanner scanner(CsvFields values, List<String> missing, boolean refusesDump) {
    Window window = reader.window();
    boolean hasPlainMarks = missing.stream().allMatch(text -> text.matches("[ !#-~]*"));
    if (window == null || options.uneven() || separator() >= 0x80 || !hasPlainMarks) {
      return null;
    }
    boolean doubts = options.doubtsQuotes(separator());
    return new CsvScanner(
        window,
        new CsvScanner.Dialect(
            separator(),
            layout.width(),
            layout.names(),
            options.quote() != CsvOptions.Quote.NONE,
            options.multiline() && !doubts,
            options.backslash(),
            values.quotesFreely(),
            missing,
            refusesDump),
        () -> !firstRowWaits && !values.trims() && (header == null || header.hasDecided()),
        () -> !doubts || parser.usesQuoting());
  }

  private boolean isTable() {
    return components.isPresent();
  }

  private boolean blankLinesAreRows() {
    return isTable() && layout != null && layout.width() == 1;
  }

  /** Counts the line if it is blank and no row. */
  private boolean skipsBlankLine() {
    boolean skips =
        lines.text().isBlank()
            && !blankLinesAreRows()
            && lines.text().indexOf(layout.separator()) < 0;
    if (skips) {
      bad.count(Counters.BLANK_LINES);
    }
    return skips;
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
    offset = lines.place().offset();
    row = new CsvRow(layout.names(), all, lines.text());
    return true;
  }

  @Override
  public String where() {
    return firstRowWaits
        ? new BadInput.Place(offset, 0).toString()
        : lines.place().with(lines.text());
  }

  @Override
  public Long key() {
    return offset;
  }

  @Override
  public CsvRow value() {
    return row;
  }

  @Override
  public long bytesRead() {
    return reader.bytesRead();
  }

  /** A reader that stops early must not pass over a doubt about the header. */
  @Override
  public void close() {
    reader.close();
    if (header != null) {
      header.decide();
    }
  }
}
