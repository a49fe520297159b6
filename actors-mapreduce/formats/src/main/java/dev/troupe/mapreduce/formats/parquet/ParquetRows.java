package dev.troupe.mapreduce.formats.parquet;

import dev.troupe.mapreduce.formats.ColumnValues;
import dev.troupe.mapreduce.formats.RefusedColumn;
import dev.troupe.mapreduce.formats.metadata.Meaning;
import dev.troupe.mapreduce.formats.metadata.RangeIndex;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.batch.ColumnVector;
import dev.troupe.mapreduce.task.batch.RowBatch;
import dev.troupe.mapreduce.task.decimal.WrittenScales;
import dev.troupe.mapreduce.task.filter.InputFilter;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.RandomInput;
import dev.troupe.mapreduce.task.table.Rows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The rows of a split's row groups. A row's key is its number in the file, from 0. */
final class ParquetRows implements Rows, RowBatch {
  /** For the pages of all columns, and as much again for their decoded dictionaries. */
  private static final int HEAP = 24 << 20;

  private final RandomInput file;
  private final Iterator<Footer.Group> groups;
  private final int skippedGroups;
  private final Collection<LeafReader> leaves;
  private final PageBuffer packedPages = new PageBuffer(HEAP / 4);
  private final List<Column> columns;
  private final List<Column> declared;
  private final WrittenScales scales;

  /** The wanted columns that are read by batches, and those that are assembled for each row. */
  private final int[] flat;

  private final int[] assembled;
  private final Supplier<?>[] sources;
  private final Object[] values;
  private final double bytesPerRow;
  private long nextRow;
  private long groupEnd;
  private long count;
  private int indexInBatch = -1;
  private int batchSize;

  ParquetRows(
      RandomInput file,
      Split split,
      Predicate<String> names,
      InputFilter filter,
      ColumnMapping mapping)
      throws IOException {
    this.file = file;
    Footer footer = new Footer(file, split, filter, mapping);
    skippedGroups = footer.skippedGroups();
    SchemaNode schema = footer.schema();
    Assembly assembly = new Assembly(Math.max(1, HEAP / Math.max(1, schema.leaves(names).size())));
    Meaning meaning = footer.metadata().meaning();
    List<ColumnValues> fields = new ArrayList<>();
    for (SchemaNode node : schema.children()) {
      Meaning own = meaning.part(node.storedName());
      try {
        fields.add(
            names.test(node.name())
                ? assembly.field(node, own)
                : new ColumnValues(Assembly.describe(node, own), null));
      } catch (BadValue e) {
        throw RefusedColumn.failure(node.name(), e);
      }
    }
    if (mapping.isNone()) {
      rangeIndex(footer, names).ifPresent(fields::add);
    }
    leaves = assembly.readers();
    columns = fields.stream().map(ColumnValues::column).toList();
    // The note has the names of the day on which the file was written.
    declared = mapping.isNone() ? footer.metadata().declared(columns) : columns;
    scales = footer.metadata().scales();
    sources = fields.stream().map(ColumnValues::values).toArray(Supplier<?>[]::new);
    int[] wanted =
        IntStream.range(0, columns.size()).filter(i -> names.test(columns.get(i).name())).toArray();
    flat = IntStream.of(wanted).filter(i -> sources[i] instanceof LeafReader).toArray();
    assembled = IntStream.of(wanted).filter(i -> !(sources[i] instanceof LeafReader)).toArray();
    values = new Object[columns.size()];
    groups = footer.groups().iterator();
    long rows = footer.groups().stream().mapToLong(Footer.Group::rows).sum();
    // A sample ends by the bytes that it has read.
    bytesPerRow = split.length() == 0 ? Long.BYTES : (double) split.length() / Math.max(1, rows);
  }

  /** The default index is no data, so only a job that names it gets it. */
  private Optional<ColumnValues> rangeIndex(Footer footer, Predicate<String> names)
      throws IOException {
    List<String> stored = footer.schema().children().stream().map(SchemaNode::name).toList();
    RangeIndex index = footer.metadata().rangeIndex(stored).orElse(null);
    if (index == null || (!index.named() && index.length() != footer.rows())) {
      return Optional.empty();
    }
    boolean read = names.test(index.name());
    boolean readsAnyName = names.test("");
    if (index.isDefault() && (!read || readsAnyName)) {
      return Optional.empty();
    } else if (read && index.length() != footer.rows()) {
      throw RefusedColumn.failure(index.name(), index.misfit(footer.rows()));
    }
    return Optional.of(
        new ColumnValues(Column.of(index.name(), Column.Kind.LONG), () -> index.at(nextRow)));
  }

  @Override
  public boolean next() {
    if (indexInBatch + 1 == batchSize && !nextBatch()) {
      return false;
    }
    if (assembled.length > 0) {
      assemble();
    }
    indexInBatch++;
    nextRow++;
    count++;
    return true;
  }

  private void assemble() {
    for (int column : assembled) {
      try {
        values[column] = sources[column].get();
      } catch (BadValue e) {
        throw refusal(column, e);
      }
    }
  }

  /** A batch ends where the first of its columns' pages does. */
  private boolean nextBatch() {
    if (nextRow == groupEnd && !nextGroup()) {
      return false;
    }
    int size = (int) Math.min(LeafReader.LARGEST_BATCH, groupEnd - nextRow);
    int current = 0;
    try {
      for (int column : flat) {
        current = column;
        size = Math.min(size, ((LeafReader) sources[column]).available());
      }
      for (int column : flat) {
        current = column;
        ((LeafReader) sources[column]).decode(size);
      }
    } catch (BadValue e) {
      throw refusal(current, e);
    }
    indexInBatch = -1;
    batchSize = size;
    return true;
  }

  private UncheckedIOException refusal(int column, BadValue cause) {
    return new UncheckedIOException(RefusedColumn.failure(columns.get(column).name(), cause));
  }

  private boolean nextGroup() {
    if (!leaves.stream().allMatch(LeafReader::isAtEnd)) {
      throw new IllegalStateException("a column has more values than its row group has rows");
    }
    if (!groups.hasNext()) {
      return false;
    }
    Footer.Group group = groups.next();
    leaves.forEach(leaf -> leaf.begin(file, group, packedPages));
    nextRow = group.firstRow();
    groupEnd = nextRow + group.rows();
    return true;
  }

  @Override
  public List<Column> columns() {
    return columns;
  }

  @Override
  public List<Column> declared() {
    return declared;
  }

  @Override
  public WrittenScales scales() {
    return scales;
  }

  @Override
  public Long key() {
    return nextRow - 1;
  }

  @Override
  public Object[] value() {
    for (int column : flat) {
      try {
        // Before the first row there are only the columns.
        values[column] = count == 0 ? null : vector(column).value(indexInBatch);
      } catch (BadValue e) {
        throw refusal(column, e);
      }
    }
    return values;
  }

  @Override
  public RowBatch batch() {
    return assembled.length == 0 ? this : null;
  }

  @Override
  public ColumnVector vector(int column) {
    return ((LeafReader) sources[column]).vector();
  }

  @Override
  public int size() {
    return batchSize;
  }

  @Override
  public int index() {
    return indexInBatch;
  }

  @Override
  public void moveTo(int index) {
    nextRow += index - indexInBatch;
    count += index - indexInBatch;
    indexInBatch = index;
  }

  @Override
  public String where() {
    return "row " + nextRow;
  }

  @Override
  public long bytesRead() {
    return (long) (count * bytesPerRow + 0.5);
  }

  @Override
  public long skippedGroups() {
    return skippedGroups;
  }

  /** The file belongs to the caller. */
  @Override
  public void close() {}
}
