package dev.troupe.mapreduce.formats.parquet;

import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.RandomInput;
import dev.troupe.mapreduce.task.table.Rows;
import java.io.IOException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The rows of a split's row groups. A row's key is its number in the file, from 0. */
final class ParquetRows implements Rows {
  /** For the pages of all columns, and as much again for their decoded dictionaries. */
  private static final int HEAP = 24 << 20;

  private final RandomInput file;
  private final Iterator<Footer.Group> groups;
  private final Map<Integer, LeafReader> leaves = new HashMap<>();
  private final PageBuffer packedPages = new PageBuffer(HEAP / 4);
  private final List<Column> columns;
  private final int[] wanted;
  private final Supplier<?>[] sources;
  private final Object[] values;
  private final double bytesPerRow;
  private long nextRow;
  private long groupEnd;
  private long count;

  ParquetRows(RandomInput file, Split split, Predicate<String> names) throws IOException {
    this.file = file;
    Footer footer = new Footer(file, split);
    SchemaNode schema = footer.schema();
    List<SchemaNode> read = schema.leaves(names);
    read.forEach(leaf -> leaves.put(leaf.index(), new LeafReader(leaf, HEAP / read.size())));
    List<Assembly.Field> fields =
        schema.children().stream().map(new Assembly(leaves)::field).toList();
    columns = fields.stream().map(Assembly.Field::column).toList();
    sources = fields.stream().map(Assembly.Field::values).toArray(Supplier<?>[]::new);
    wanted =
        IntStream.range(0, columns.size()).filter(i -> names.test(columns.get(i).name())).toArray();
    values = new Object[columns.size()];
    groups = footer.groups().iterator();
    long rows = footer.groups().stream().mapToLong(Footer.Group::rows).sum();
    // A sample ends by the bytes that it has read.
    bytesPerRow = split.length() == 0 ? Long.BYTES : (double) split.length() / Math.max(1, rows);
  }

  @Override
  public boolean next() {
    if (nextRow == groupEnd && !nextGroup()) {
      return false;
    }
    for (int column : wanted) {
      values[column] = sources[column].get();
    }
    nextRow++;
    count++;
    return true;
  }

  private boolean nextGroup() {
    if (!leaves.values().stream().allMatch(LeafReader::isAtEnd)) {
      throw new IllegalStateException("a column has more values than its row group has rows");
    }
    if (!groups.hasNext()) {
      return false;
    }
    Footer.Group group = groups.next();
    leaves.values().forEach(leaf -> leaf.begin(file, group, packedPages));
    nextRow = group.firstRow();
    groupEnd = nextRow + group.rows();
    return true;
  }

  @Override
  public List<Column> columns() {
    return columns;
  }

  @Override
  public Long key() {
    return nextRow - 1;
  }

  @Override
  public Object[] value() {
    return values;
  }

  @Override
  public String where() {
    return "row " + nextRow;
  }

  @Override
  public long bytesRead() {
    return (long) (count * bytesPerRow + 0.5);
  }

  /** The file belongs to the caller. */
  @Override
  public void close() {}
}
