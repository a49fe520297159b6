package dev.troupe.mapreduce.task.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.task.batch.RowBatch;
import dev.troupe.mapreduce.task.decimal.WrittenScales;
import java.util.Arrays;
import java.util.List;

/**
 * The rows of one split, as plain values. The array of {@link #value} is used again for the next
 * row.
 */
public interface Rows extends AutoCloseable {

  /** The key of the empty row by which a file without rows shows its columns, if a job asks. */
  long HEADER_ALONE = Long.MIN_VALUE;

  /** How a file spells its values. */
  enum Syntax {
    BINARY,
    JSON,
    CSV,
    /** CSV with another separator, as countries with a decimal comma write it. */
    CSV_WITHOUT_COMMAS,
    /** Like CSV, but a missing value has a name of its own, so a string may be empty. */
    FOLDER;

    public boolean isCsv() {
      return this != BINARY && this != JSON;
    }
  }

  /** Stands among the fields of CSV, where an empty string is a missing value. */
  enum Quoted {
    /** An empty text. In a column of any other type, it is missing too. */
    EMPTY
  }

  /** Goes to the next row; false after the last one. */
  boolean next();

  Long key();

  Object[] value();

  /** Tells people where the current row is in its file; empty if that is not known. */
  default String where() {
    return "";
  }

  /** How many bytes of the split's file lie behind it. */
  long bytesRead();

  /** How many of the split's row groups the job's filter leaves out. */
  default long skippedGroups() {
    return 0;
  }

  @Override
  void close();

  /**
   * The columns of the current row, including those that are not read. It is the same list for as
   * long as they stay the same. A binary file knows them before its first row.
   */
  List<Column> columns();

  /** See {@link Outline#declared}. */
  default List<Column> declared() {
    return columns();
  }

  /** What the file notes about its decimals. */
  default WrittenScales scales() {
    return WrittenScales.NONE;
  }

  /** Whether the column has one value in all rows, and no vector in a batch. */
  default boolean isConstant(int column) {
    return false;
  }

  /** Null unless all columns that are read come in batches. */
  default RowBatch batch() {
    return null;
  }

  /** Known from the first row on. */
  default Syntax syntax() {
    return Syntax.BINARY;
  }

  /** The string that these bytes are, or the bytes themselves if they are no UTF-8. */
  static Object text(byte[] bytes) {
    String text = new String(bytes, UTF_8);
    return text.indexOf('\ufffd') < 0 || Arrays.equals(text.getBytes(UTF_8), bytes) ? text : bytes;
  }
}
