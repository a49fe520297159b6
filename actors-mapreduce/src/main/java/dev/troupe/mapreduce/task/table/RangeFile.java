package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.task.FaultException;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A local file of Parquet or Avro: either all of it, or the ranges that a {@link RangeCut} chose.
 */
public final class RangeFile implements RandomInput, Closeable {
  static final int HEADER = 2 * Long.BYTES;

  /** A range's end in the original, and how much further on its bytes lie in the local file. */
  private record Stored(long end, long shift) {}

  /** A channel would be closed by a mapper that leaves its thread interrupted. */
  private final RandomAccessFile file;

  private final long length;
  private final NavigableMap<Long, Stored> ranges = new TreeMap<>();

  public RangeFile(Path path, long length) throws IOException {
    this.length = length;
    file = new RandomAccessFile(path.toFile(), "r");
    try {
      findRanges();
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  private void findRanges() throws IOException {
    // An offset begins with a zero, and the mark of a format does not.
    if (file.read() != 0) {
      ranges.put(0L, new Stored(length, 0));
      return;
    }
    ByteBuffer header = ByteBuffer.allocate(HEADER);
    for (long at = 0; at < file.length(); ) {
      file.seek(at);
      file.readFully(header.array());
      Range range = new Range(header.getLong(0), header.getLong(Long.BYTES));
      if (range.length() < 0) {
        throw new IOException("the task's input is damaged");
      }
      ranges.put(range.start(), new Stored(range.end(), at + HEADER - range.start()));
      at += HEADER + range.length();
    }
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  public long availableTo(long offset) {
    Map.Entry<Long, Stored> range = ranges.floorEntry(offset);
    return range == null ? offset : range.getValue().end();
  }

  @Override
  public void read(long offset, byte[] into, int at, int count) {
    try {
      file.seek(offset + ranges.floorEntry(offset).getValue().shift());
      file.readFully(into, at, count);
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
