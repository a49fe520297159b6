package dev.troupe.mapreduce.task.scan;

/** Rows of text, whose key and place also follow their {@link RowScanner}. */
public interface Scannable {

  /** Is asked once, behind the first row. Null if the file has no plain rows. */
  RowScanner scanner();
}
