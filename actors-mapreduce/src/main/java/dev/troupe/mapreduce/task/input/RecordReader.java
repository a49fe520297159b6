package dev.troupe.mapreduce.task.input;

/** The records of one split, in order. */
public interface RecordReader<K, V> extends AutoCloseable {

  /** Goes to the next record; false after the last one. */
  boolean next();

  K key();

  V value();

  /** Tells people where the current record is in its file; empty if that is not known. */
  default String where() {
    return "";
  }

  /** How many bytes of the split's file lie behind it. */
  long bytesRead();

  @Override
  void close();
}
