package dev.troupe.bench.gfs;

import dev.troupe.bench.work.Work;
import java.util.Locale;

/** What can be measured, in this order. */
public enum FileWork {
  /** Each client writes a large file. */
  WRITE("MB"),
  /** It reads the file from end to end for the first time, through sockets. */
  FIRST_READ("MB"),
  /** It reads the file again and again. */
  READ("MB"),
  /** It reads parts from anywhere in the file, one at a time. */
  RANDOM("MB"),
  /** As {@link #READ}, straight from the servers' files. */
  LOCAL_READ("MB"),
  /** As {@link #RANDOM}, straight from the servers' files. */
  LOCAL_RANDOM("MB"),
  /** Records are appended to one file. */
  APPEND("record"),
  /** Each of many small files is created with its content. */
  CREATE("file"),
  /** It is read. */
  FETCH("file"),
  /** It is asked for its length. */
  STAT("file"),
  /** Its folder is listed. */
  LIST("file"),
  /** It gets another name in its folder. */
  RENAME("file"),
  /** It is deleted. */
  DELETE("file");

  private final String unit;

  FileWork(String unit) {
    this.unit = unit;
  }

  boolean isOfSmallFiles() {
    return compareTo(CREATE) >= 0;
  }

  boolean isOfLargeFiles() {
    return compareTo(APPEND) < 0;
  }

  /** Whether it changes nothing. */
  boolean onlyReads() {
    return (isOfLargeFiles() && this != WRITE) || this == FETCH || this == STAT || this == LIST;
  }

  /** Whether it can be done again at once. */
  boolean repeats() {
    return (onlyReads() && this != FIRST_READ) || this == RENAME;
  }

  /** As tables speak of it. */
  Work work() {
    return new Work(toString(), unit);
  }

  /** The same, with so many clients or records at once. */
  Work work(int atOnce) {
    return new Work(this + " x" + atOnce, unit);
  }

  /** As on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
