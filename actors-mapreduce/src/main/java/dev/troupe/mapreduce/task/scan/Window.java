package dev.troupe.mapreduce.task.scan;

/** The bytes behind a line reader's current line. */
public interface Window {

  /**
   * Reads ahead, and returns where the window ends in {@link #buffer}. Its size follows from the
   * file and the job alone, and no row within it is too long.
   */
  int readAhead();

  byte[] buffer();

  /** Where in the buffer the next line begins. */
  int next();

  /** The same in the file. */
  long nextOffset();

  /** Of the next line, from 1; 0 if that is not known. */
  long nextNumber();

  /** Whether these bytes, of which some may be no ASCII, are text in UTF-8. */
  boolean isUtf8(int from, int to);

  /** Makes the reader go on at this place in the buffer, so many lines further. */
  void pass(int to, int lines);
}
