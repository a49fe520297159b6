package dev.troupe.mapreduce.formats.avro;

import dev.troupe.mapreduce.formats.RefusedColumn;
import dev.troupe.mapreduce.formats.metadata.SparkCalendar;
import dev.troupe.mapreduce.task.Split;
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

/** The rows of a split's blocks. A row's key is the offset of its block. */
final class AvroRows implements Rows {
  private final Container container;
  private final Split split;
  private final List<Column> columns = new ArrayList<>();
  private final List<AvroTypes.Reader> readers = new ArrayList<>();
  private final Object[] values;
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
    for (Schema.Field field :
        schema.getType() == Schema.Type.RECORD
            ? schema.getFields()
            : List.of(new Schema.Field("value", schema))) {
      AvroTypes.Field read = types.named(field.name(), field.schema());
      columns.add(read.column());
      readers.add(
          wanted.test(field.name())
              ? read.reader()
              : decoder -> {
                GenericDatumReader.skip(field.schema(), decoder);
                return null;
              });
    }
    values = new Object[columns.size()];
    long first = container.blockAfter(split.start(), split.end());
    block = new Container.Block(0, new byte[0], first < 0 ? split.fileLength() : first);
  }

  @Override
  public boolean next() {
    try {
      while (rowInBlock == block.rows()) {
        if (!nextBlock()) {
          return false;
        }
      }
      for (int i = 0; i < values.length; i++) {
        values[i] = read(i);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    rowInBlock++;
    count++;
    return true;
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
    return values;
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
