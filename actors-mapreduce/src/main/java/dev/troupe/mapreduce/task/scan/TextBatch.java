package dev.troupe.mapreduce.task.scan;

import dev.troupe.mapreduce.task.batch.ColumnVector;
import dev.troupe.mapreduce.task.batch.RowBatch;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.Conversion;
import java.util.List;

/**
 * A run of plain rows, with a column for each component of a record. It ends before a row with a
 * value that does not fit.
 */
public final class TextBatch implements RowBatch {

  private final RowScanner scanner;
  private final List<String> names;
  private final int[] slots;

  /** Null for a component that has one value in all plain rows. */
  private final TextColumn[] columns;

  private int max = MAX_ROWS;
  private int size;
  private int index;

  /** See {@link RowScanner#choose}. */
  public TextBatch(
      RowScanner scanner,
      List<Column> components,
      int[] sources,
      boolean[] ofFolders,
      Conversion conversion) {
    this.scanner = scanner;
    names = ColumnNames.of(components);
    slots = scanner.choose(sources, ofFolders);
    columns = new TextColumn[slots.length];
    for (int i = 0; i < slots.length; i++) {
      columns[i] = slots[i] < 0 ? null : new TextColumn(scanner, i, components.get(i), conversion);
    }
  }

  /** See {@link RowScanner#learn}. */
  public void learn(List<String> inRow, int[] sources) {
    scanner.learn(inRow, sources, names, slots);
  }

  /** Reads the next batch; false if the next row is for the general reader. */
  public boolean next() {
    int scanned = scanner.scan(max);
    size = scanned;
    for (TextColumn column : columns) {
      size = column == null ? size : column.decode(size);
    }
    // Where many rows do not fit, few are scanned in vain.
    max = Math.min(MAX_ROWS, size < scanned ? 2 * size + 1 : 2 * max);
    if (size > 0) {
      scanner.take(size);
    }
    return size > 0;
  }

  /** What the component's vector holds; null if it has none. */
  public Column stored(int component) {
    return columns[component] == null ? null : columns[component].stored();
  }

  @Override
  public ColumnVector vector(int component) {
    return columns[component].vector();
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public int index() {
    return index;
  }

  @Override
  public void moveTo(int row) {
    index = row;
    scanner.moveTo(row);
  }
}
