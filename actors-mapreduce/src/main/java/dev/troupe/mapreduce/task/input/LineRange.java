package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.task.Split;

/**
 * Which lines belong to a split: those whose first byte is in this range.
 *
 * @param begin of the split, at a whole character
 * @param end likewise, or the file's
 * @param from where to read from, so that it is seen whether a line begins with the split
 */
record LineRange(long begin, long end, long from) {

  static LineRange of(Split split, TextEncoding encoding) {
    long unit = encoding.unit();
    long begin = split.start() - split.start() % unit;
    boolean last = split.end() >= split.fileLength();
    long end = last ? split.fileLength() : split.end() - split.end() % unit;
    return new LineRange(begin, end, Math.max(0, begin - unit));
  }

  long length() {
    return Math.max(0, end - begin);
  }

  boolean isEmpty() {
    return begin >= end;
  }
}
