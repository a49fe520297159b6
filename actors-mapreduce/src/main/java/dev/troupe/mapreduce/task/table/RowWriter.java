package dev.troupe.mapreduce.task.table;

import java.io.Closeable;
import java.io.IOException;

/** Writes rows of plain values to one file. The same rows always give the same bytes. */
public interface RowWriter extends Closeable {
  /** After a {@link BadValue} the file is of no use. */
  void write(Object[] row) throws IOException;
}
