package dev.troupe.mapreduce.api;

import dev.troupe.kryo.KryoMessage;

/** How pairs are written to the files of the output. */
public enum OutputKind implements KryoMessage {

  /** Lines of text in UTF-8: the key, a tab, the value. */
  TEXT,

  /** Keys and values with their types, to be read with {@link InputKind#PAIRS}. */
  PAIRS,

  /**
   * A table in Parquet. A row has the components of the key's record, and then those of the
   * value's. Other types make a column {@code key} or {@code value}, and {@link Nothing} makes
   * none.
   */
  PARQUET,

  /** The same rows in CSV, with a header in each file. */
  CSV,

  /** The same rows, each as a line with an object of JSON. */
  JSON_LINES,
  /**
   * The same rows as a version of a table of Delta Lake. It needs the artifact {@code
   * actors-mapreduce-delta}.
   */
  DELTA
}
