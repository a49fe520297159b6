package dev.troupe.mapreduce.task.rows;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.batch.Sieve;
import dev.troupe.mapreduce.task.input.BadInput;
import dev.troupe.mapreduce.task.input.RecordReader;
import dev.troupe.mapreduce.task.input.WrittenParts;
import dev.troupe.mapreduce.task.logged.LoggedFile;
import dev.troupe.mapreduce.task.logged.LoggedRows;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.task.table.NumberParser;
import dev.troupe.mapreduce.task.table.RecordColumns;
import dev.troupe.mapreduce.task.table.Rows;
import dev.troupe.mapreduce.task.table.Scalars;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes a mapper's values of a file's rows. It names the file and row of what does not fit. */
public abstract class RowReader implements RecordReader<Long, Object> {
  final Rows rows;
  final BadInput bad;
  final Map<String, String> folders;
  Object value;

  /** Null if there is none. */
  Sieve sieve;

  private final String path;
  private final Parameters parameters;
  private Scalars scalars;
  private List<Column> bound;

  RowReader(Rows rows, String path, Parameters parameters, BadInput bad) {
    this.rows = rows;
    this.path = path;
    this.parameters = parameters;
    this.bad = bad;
    folders = FolderColumns.of(path);
  }

  /**
   * For a mapper that takes a record, an {@code AnyRow}, a {@code JsonValue}, or a string of JSON.
   */
  public static RowReader of(
      Type type, Rows rows, String path, Parameters parameters, BadInput bad) {
    return RecordColumns.isRow(type)
        ? new RecordRowReader(RecordColumns.of("row", type), rows, path, parameters, bad)
        : new AnyRowReader(type, rows, path, parameters, bad);
  }

  /** Likewise, for a file of which its table's log may know more. */
  public static RowReader of(
      Type type,
      Rows rows,
      String path,
      Optional<LoggedFile> logged,
      Parameters parameters,
      BadInput bad) {
    return logged.isEmpty()
        ? of(type, rows, path, parameters, bad)
        : of(
            type,
            new LoggedRows(rows, path, logged.get()),
            logged.get().pathForFolders(),
            parameters,
            bad);
  }

  /** Comes before the first row. Only rows that come in batches pass through the sieve. */
  public final void sift(Sieve keys) {
    sieve = keys;
  }

  /** Prepares for rows with these columns. */
  abstract void bind(List<Column> columns, Scalars ofFile);

  abstract Object make(Object[] values);

  @Override
  public boolean next() {
    while (rows.next()) {
      if (takeRow()) {
        return true;
      }
    }
    return false;
  }

  /** Makes the value of the current row; false if that is left out. */
  @SuppressWarnings("ReferenceEquality") // See Rows.columns.
  final boolean takeRow() {
    try {
      if (rows.columns() != bound) {
        rebind();
      }
      value = make(rows.value());
      return true;
    } catch (BadValue e) {
      // A column that a whole file lacks is no bad record.
      if (bound == null && rows.syntax() != Rows.Syntax.JSON) {
        throw bad.failure(
            rows.where(),
            e.getMessage()
                + (rows.syntax().isCsv()
                    ? "; -D csv.skip-lines=N passes over lines above the header"
                    : ""));
      }
      if (isEmptyCsvRow()) {
        bad.count(Counters.EMPTY_ROWS, 1);
      } else {
        bad.found(rows.where(), e.getMessage());
      }
      return false;
    }
  }

  /** Spreadsheets save such rows below their data. */
  private boolean isEmptyCsvRow() {
    return rows.syntax().isCsv()
        && Stream.of(rows.value())
            .allMatch(
                field ->
                    field == Rows.Quoted.EMPTY || (field instanceof String text && text.isBlank()));
  }

  private void rebind() {
    if (scalars == null) {
      scalars = WrittenParts.scalars(path, parameters, rows.syntax());
    }
    bound = null;
    bind(rows.columns(), scalars);
    bound = rows.columns();
  }

  /** Programs name the folders, so the job's decimal mark does not hold there. */
  Scalars ofFolders() {
    Map<String, String> others = new HashMap<>(parameters.asMap());
    others.remove(NumberParser.MARK);
    return new Scalars(new Parameters(others), Rows.Syntax.FOLDER);
  }

  @Override
  public Long key() {
    return rows.key();
  }

  @Override
  public Object value() {
    return value;
  }

  @Override
  public String where() {
    return rows.where();
  }

  @Override
  public long bytesRead() {
    return rows.bytesRead();
  }

  @Override
  public void close() {
    rows.close();
  }
}
