package dev.troupe.mapreduce.task.batch;

/** The rows that were decoded together with a file's current row. One object serves all batches. */
public interface RowBatch {
  int MAX_ROWS = 512;

  /** A column's vector, which is one object for all batches. */
  ColumnVector vector(int column);

  int size();

  /** Of the current row. */
  int index();

  /** Makes this row of the batch the file's current one. */
  void moveTo(int index);
}
