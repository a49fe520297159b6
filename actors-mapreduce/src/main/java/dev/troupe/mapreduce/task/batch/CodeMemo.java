package dev.troupe.mapreduce.task.batch;

/** A number for each code of a column's dictionary, so that work is done once for each value. */
public final class CodeMemo {
  /** So many numbers take 256 KiB, which a processor's cache holds. */
  private static final int MAX_ENTRIES = 1 << 15;

  private Object[] dictionary;
  private long[] numbers;

  /** The numbers by {@link ColumnValues#code}, which begin as 0. Null if the rows have no codes. */
  public long[] of(ColumnValues values) {
    if (values.dictionary() != dictionary) {
      dictionary = values.dictionary();
      boolean pays = dictionary != null && dictionary.length <= MAX_ENTRIES;
      numbers = pays ? new long[dictionary.length + 1] : null;
    }
    return numbers;
  }

  public void clear() {
    dictionary = null;
    numbers = null;
  }
}
