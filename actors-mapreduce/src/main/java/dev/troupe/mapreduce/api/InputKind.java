package dev.troupe.mapreduce.api;

import dev.troupe.kryo.KryoMessage;

/** How the bytes of an input file become records. */
public enum InputKind implements KryoMessage {

  /** Lines of text: the key is the offset of the line in its file, the value the line. */
  TEXT,

  /** Each file is one record: the key is its path, the value its bytes. */
  WHOLE_FILE,

  /**
   * A GFS file of records: the key is the number of the record in its chunk, the value its bytes.
   */
  RECORDS,

  /** Pairs that another job has written with {@link OutputKind#PAIRS}. */
  PAIRS,

  /** Rows of CSV: the key is the offset of the row in its file, the value a {@link CsvRow}. */
  CSV,

  /** A value of JSON in each line: the key is the line's offset, the value a {@link JsonValue}. */
  JSON_LINES,

  /** What the job's own {@link InputReader} makes of each file; see {@link JobBuilder#reader}. */
  READER,

  /**
   * Rows of Parquet, Avro, CSV or JSON Lines, as each file's content tells. The value is the
   * mapper's own record, a {@link JsonValue}, or a string of JSON. The key is the row's number in
   * Parquet, and else its or its block's offset. A mapper that takes a record gets this kind
   * without asking.
   */
  TABLE
}
