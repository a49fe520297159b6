package dev.troupe.mapreduce.formats.avro;

import dev.troupe.mapreduce.formats.RefusedColumn;
import dev.troupe.mapreduce.formats.metadata.SparkCalendar;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.batch.ColumnVector;
import dev.troupe.mapreduce.task.batch.RowBatch;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Rows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/**
 * The rows of a split's blocks. A row's key is the offset of its block. It decodes batches of rows,
 * or single rows if a wanted column is nested.
 */
final class AvroRows implements Rows, RowBatch {
  private final Container container;
  private final Split split;
  private final List<Column> columns = new ArrayList<>();
  private final List<AvroTypes.Reader> readers = new ArrayList<>();
  private final Object[] values;
  private final Object[][] entries;
  private final int[][] codes;
  private final ColumnVector[] vectors;
  private final boolean isFlat;
  private int size;
  private int index = -1;
  private BinaryDecoder in;
  private long blockStart;
  private Container.Block block;
  private long rowInBlock;
  private long count;

  AvroRows(Container container, Split split, Predicate<String> wanted) throws IOException {
    this.container = container;
    this.split = split;
    Schema schema = container.schema();
    AvroTypes types = new AvroTypes(new SparkCalendar(container.metadata()));
    boolean flat = true;
    for (Schema.Field field :
        schema.getType() == Schema.Type.RECORD
            ? schema.getFields()
            : List.of(new Schema.Field("value", schema))) {
      AvroTypes.Field read = types.named(field.name(), field.schema());
      columns.add(read.column());
      flat &= !wanted.test(field.name()) || isFlat(field.schema());
      readers.add(
          wanted.test(field.name())
              ? read.reader()
              : decoder -> {
                GenericDatumReader.skip(field.schema(), decoder);
                return null;
              });
    }
    isFlat = flat;
    values = new Object[columns.size()];
    entries = new Object[values.length][];
    codes = new int[values.length][];
    vectors = new ColumnVector[values.length];
    for (int i = 0; i < values.length; i++) {
      if (wanted.test(columns.get(i).name())) {
        entries[i] = new Object[isFlat ? MAX_ROWS : 1];
        codes[i] = new int[entries[i].length];
        vectors[i] = new ColumnVector(null, null);
        vectors[i].setEntries(null, entries[i]);
        vectors[i].setCodes(codes[i]);
      }
    }
    long first = container.blockAfter(split.start(), split.end());
    block = new Container.Block(0, new byte[0], first < 0 ? split.fileLength() : first);
  }

  /** Whether all its values are scalars of one type. */
  private static boolean isFlat(Schema schema) {
    return switch (schema.getType()) {
      case ARRAY, MAP, RECORD -> false;
      case UNION ->
          schema.getTypes().size() <= (schema.isNullable() ? 2 : 1)
              && schema.getTypes().stream().allMatch(AvroRows::isFlat);
      default -> true;
    };
  }

  @Override
  public boolean next() {
    if (index + 1 == size && !nextBatch()) {
      return false;
    }
    moveTo(index + 1);
    return true;
  }

  private boolean nextBatch() {
    try {
      while (rowInBlock == block.rows()) {
        if (!nextBlock()) {
          return false;
        }
      }
      size = (int) Math.min(isFlat ? MAX_ROWS : 1, block.rows() - rowInBlock);
      for (int row = 0; row < size; row++) {
        decode(row);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    index = -1;
    return true;
  }

  private void decode(int row) throws IOException {
    for (int i = 0; i < values.length; i++) {
      Object value = read(i);
      if (entries[i] != null) {
        entries[i][row] = value;
        codes[i][row] = value == null ? ColumnVector.MISSING : row;
      }
    }
  }

  private Object read(int column) throws IOException {
    try {
      return readers.get(column).read(in);
    } catch (BadValue e) {
      throw RefusedColumn.failure(columns.get(column).name(), e);
    }
  }

  private boolean nextBlock() throws IOException {
    if (in != null && !in.isEnd()) {
      throw new IOException(
          "it is damaged: the block at byte " + blockStart + " is longer than its rows");
    }
    blockStart = block.end();
    if (blockStart == split.fileLength() || blockStart - Container.SYNC >= split.end()) {
      return false;
    }
    block = container.block(blockStart);
    in = DecoderFactory.get().binaryDecoder(block.content(), in);
    rowInBlock = 0;
    return true;
  }

  @Override
  public List<Column> columns() {
    return columns;
  }

  @Override
  public Long key() {
    return blockStart;
  }

  @Override
  public Object[] value() {
    for (int i = 0; index >= 0 && i < values.length; i++) {
      values[i] = entries[i] == null ? null : entries[i][index];
    }
    return values;
  }

  @Override
  public RowBatch batch() {
    return isFlat ? this : null;
  }

  @Override
  public ColumnVector vector(int column) {
    return vectors[column];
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
    rowInBlock += row - index;
    count += row - index;
    index = row;
  }

  @Override
  public String where() {
    return split.start() == 0
        ? "row " + count
        : "row " + rowInBlock + " of the block at byte " + blockStart;
  }

  @Override
  public long bytesRead() {
    return Math.max(0, Math.min(blockStart, split.end()) - split.start());
  }

  /** The file belongs to the caller. */
  @Override
  public void close() {}
}
