package dev.troupe.mapreduce.task.input;

/**
 * Lines of text, also as bytes, for a caller that needs no {@code String}. The bytes are valid
 * UTF-8 whatever the file's encoding, have no line end, and are good until {@link #next()}.
 */
public interface Lines extends RecordReader<Long, String> {

  /** Holds the line; the caller must not change it. */
  byte[] array();

  /** Where in {@link #array()} the line begins. */
  int offset();

  /** How many bytes the line has. */
  int length();

  /** Passes on the following lines of a file in UTF-8 as they are, valid or not, as Hadoop does. */
  void keepMalformed();
}
