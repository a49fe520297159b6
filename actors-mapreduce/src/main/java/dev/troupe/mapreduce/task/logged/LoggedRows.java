package dev.troupe.mapreduce.task.logged;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.batch.ColumnVector;
import dev.troupe.mapreduce.task.batch.RowBatch;
import dev.troupe.mapreduce.task.decimal.WrittenScales;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.Conversion;
import dev.troupe.mapreduce.task.table.Rows;
import dev.troupe.mapreduce.task.table.Scalars;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/**
 * A data file's rows with its table's columns: partition values come from the log, a column that
 * was added later is null, and one that was widened later has its present type. Deleted rows are
 * left out.
 */
public final class LoggedRows implements Rows, RowBatch {

  /** Early writers have stored instants without saying that they are in UTC. */
  private static final Conversion TO_TABLE =
      new Conversion(
          new Scalars(new Parameters(Map.of("input.time-zone", "UTC")), Syntax.BINARY),
          Conversion.Aim.CHOSEN);

  private final Rows rows;
  private final List<Column> columns;
  private final Object[] values;

  /** For each column its index in the file; -1 for a constant. */
  private final int[] sources;

  private final boolean[] converted;
  private boolean convertsAny;

  /** Takes a row's number; null if the file has no deletion vector. */
  private final LongPredicate deleted;

  /** Takes over the file's rows. */
  public LoggedRows(Rows rows, String path, LoggedFile file) {
    if (rows.syntax() != Syntax.BINARY) {
      rows.close();
      throw new FaultException(
          Fault.of(Fault.Kind.BAD_INPUT, path + " is not Parquet, as its table's log says"));
    }
    this.rows = rows;
    deleted =
        file.deleted().map(vector -> LogReader.find().orElseThrow().rowsIn(vector)).orElse(null);
    columns = file.columns();
    values = new Object[columns.size()];
    sources = new int[values.length];
    converted = new boolean[values.length];
    List<String> stored = ColumnNames.of(rows.columns());
    for (int i = 0; i < values.length; i++) {
      String name = columns.get(i).name();
      values[i] = file.partition().get(name);
      sources[i] = file.partition().containsKey(name) ? -1 : indexOf(stored, name);
      converted[i] = sources[i] >= 0 && !isSame(rows.columns().get(sources[i]), columns.get(i));
      convertsAny |= converted[i];
    }
  }

  /** A table's names differ in more than their case, which a file may have otherwise. */
  private static int indexOf(List<String> stored, String name) {
    int exact = stored.indexOf(name);
    return exact >= 0
        ? exact
        : IntStream.range(0, stored.size())
            .filter(i -> stored.get(i).equalsIgnoreCase(name))
            .findFirst()
            .orElse(-1);
  }

  private static boolean isSame(Column stored, Column column) {
    return stored.kind() == column.kind()
        && stored.scale() == column.scale()
        && (column.kind() != Column.Kind.RECORD
            || ColumnNames.of(stored.children()).equals(ColumnNames.of(column.children())))
        && IntStream.range(0, column.children().size())
            .allMatch(i -> isSame(stored.child(i), column.child(i)));
  }

  @Override
  public boolean next() {
    while (rows.next()) {
      if (deleted == null || !deleted.test(rows.key())) {
        return true;
      }
    }
    return false;
  }

  @Override
  public WrittenScales scales() {
    return rows.scales();
  }

  @Override
  public Long key() {
    return rows.key();
  }

  @Override
  public Object[] value() {
    Object[] stored = rows.value();
    for (int i = 0; i < values.length; i++) {
      if (sources[i] >= 0) {
        values[i] =
            converted[i] ? TO_TABLE.field(stored[sources[i]], columns.get(i)) : stored[sources[i]];
      }
    }
    return values;
  }

  @Override
  public List<Column> columns() {
    return columns;
  }

  @Override
  public boolean isConstant(int column) {
    return sources[column] < 0;
  }

  @Override
  public RowBatch batch() {
    return convertsAny || deleted != null || rows.batch() == null ? null : this;
  }

  @Override
  public ColumnVector vector(int column) {
    return rows.batch().vector(sources[column]);
  }

  @Override
  public int size() {
    return rows.batch().size();
  }

  @Override
  public int index() {
    return rows.batch().index();
  }

  @Override
  public void moveTo(int index) {
    rows.batch().moveTo(index);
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
