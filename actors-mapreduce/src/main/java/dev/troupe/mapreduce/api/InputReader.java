package dev.troupe.mapreduce.api;

import java.io.InputStream;

/**
 * Makes records of a file in a format of your own (§4.4); see {@link JobBuilder#reader}. There is
 * one object for each file, made with the constructor that has no parameters. A file is never
 * divided among map tasks.
 */
public interface InputReader<K, V> {

  /**
   * Called first.
   *
   * @param in the file's content, unpacked and buffered; Troupe closes it
   * @param file its path
   */
  void open(InputStream in, String file, Parameters parameters) throws Exception;

  /** Goes to the next record; false after the last one. */
  boolean next() throws Exception;

  /** The key of the current record. It may have any type that the mapper takes. */
  K key();

  /** The value of the current record, likewise. */
  V value();

  /** Called last, also after a failure. */
  default void close() throws Exception {}
}
