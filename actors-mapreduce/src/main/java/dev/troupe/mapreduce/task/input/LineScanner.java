package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.scan.EightBytes;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Finds the lines of a split in its bytes, without decoding them. As in Hadoop, a line ends with
 * LF, CR or CRLF, or with the file.
 */
final class LineScanner {

  private static final int MIN_BUFFER = 1 << 10;
  private static final int USUAL_BUFFER = 256 << 10;

  private final InputStream in;
  private final TextEncoding encoding;
  private final int unit;
  private final LineRange range;
  private final int maxLine;

  private byte[] buffer;
  private int filled;
  private boolean atEnd;

  /** The next line begins here in the buffer, and here in the file. */
  private int next;

  private long nextOffset;

  /** Whether {@link #next} is within a line that is not wanted: another split's, or too long. */
  private boolean withinLine;

  private int from;
  private int to;
  private long offset;
  private long count;
  private boolean knowsNumbers;
  private String ending = "";

  /** The bytes of the line, or'ed together. */
  private long bits;

  /** The stream begins where {@link LineRange#from()} says. */
  LineScanner(InputStream in, LineRange range, TextEncoding encoding, int maxLine) {
    this.in = in;
    this.range = range;
    this.encoding = encoding;
    this.maxLine = maxLine;
    unit = encoding.unit();
    nextOffset = range.from();
    knowsNumbers = range.begin() == 0;
    withinLine = range.begin() > 0 && !range.isEmpty();
    // A task may read thousands of small files.
    buffer = new byte[(int) Math.min(USUAL_BUFFER - MIN_BUFFER, range.length()) + MIN_BUFFER];
  }

  /** Goes to the next line; false after the last one. */
  boolean next() {
    if (withinLine) {
      skipLine();
    }
    if (nextOffset >= range.end() || range.isEmpty()) {
      return false;
    }
    offset = nextOffset;
    int mark = offset == 0 ? encoding.markLength() : 0;
    bits = 0;
    int end = findEnd(maxLine + mark);
    count++;
    if (end - next > maxLine + mark) {
      withinLine = true;
      return true;
    }
    from = next + mark;
    to = end;
    passEnd(end);
    return from < to || !ending.isEmpty();
  }

  /**
   * Where in the buffer the line ends, with as much read behind that as tells CR from CRLF. Gives
   * up beyond so many bytes, and returns how far it has come.
   */
  private int findEnd(int max) {
    int at = next;
    while (true) {
      at = unit == 1 ? scanBytes(at) : scanUnits(at);
      if (at + 2 * unit <= filled) {
        return at;
      }
      if (atEnd) {
        return at + unit <= filled ? at : filled;
      }
      int scanned = at - next;
      if (scanned > max) {
        return at;
      }
      fill();
      at = next + scanned;
    }
  }

  private int scanBytes(int start) {
    byte[] bytes = buffer;
    int end = filled;
    int at = start;
    long seen = bits;
    for (; at + Long.BYTES <= end; at += Long.BYTES) {
      long word = EightBytes.at(bytes, at);
      long found = EightBytes.equal(word, '\n') | EightBytes.equal(word, '\r');
      if (found != 0) {
        bits = seen | (word & (found ^ (found - 1)));
        return at + EightBytes.first(found);
      }
      seen |= word;
    }
    for (; at < end && bytes[at] != '\n' && bytes[at] != '\r'; at++) {
      seen |= bytes[at];
    }
    bits = seen;
    return at;
  }

  private int scanUnits(int start) {
    int at = start;
    while (at + unit <= filled && !encoding.isFeed(buffer, at) && !encoding.isReturn(buffer, at)) {
      at += unit;
    }
    return at;
  }

  /** Goes behind the line end that {@link #findEnd} has found. */
  private void passEnd(int end) {
    if (end + unit > filled) {
      ending = "";
    } else if (encoding.isFeed(buffer, end)) {
      ending = "\n";
    } else {
      ending = end + 2 * unit <= filled && encoding.isFeed(buffer, end + unit) ? "\r\n" : "\r";
    }
    moveTo(end + ending.length() * unit);
  }

  /** Goes behind the next line end, however far that is, without keeping what lies before it. */
  private void skipLine() {
    withinLine = false;
    int end = findEnd(0);
    while (end > next) {
      moveTo(end);
      end = findEnd(0);
    }
    passEnd(end);
  }

  private void moveTo(int at) {
    nextOffset += at - next;
    next = at;
  }

  /** Reads more behind what is left, which moves to the front if the buffer is full. */
  private void fill() {
    if (filled == buffer.length) {
      int left = filled - next;
      if (left > buffer.length / 2) {
        int size = (int) Math.min(2L * buffer.length, (long) maxLine + USUAL_BUFFER);
        buffer = Arrays.copyOfRange(buffer, next, next + size);
      } else {
        System.arraycopy(buffer, next, buffer, 0, left);
      }
      next = 0;
      filled = left;
    }
    try {
      int read = in.read(buffer, filled, Math.min(USUAL_BUFFER, buffer.length - filled));
      atEnd = read < 0;
      filled += Math.max(0, read);
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  /** Where in the buffer the split's next so many bytes end. The current line is lost. */
  int readAhead(int max) {
    long wanted = withinLine ? 0 : Math.max(0, Math.min(max, range.end() - nextOffset));
    while (filled - next < wanted && !atEnd) {
      fill();
    }
    return (int) Math.min(filled, next + wanted);
  }

  int nextIndex() {
    return next;
  }

  long nextOffset() {
    return nextOffset;
  }

  /** Goes on at this place in the buffer, so many lines further. */
  void pass(int at, int lines) {
    moveTo(at);
    count += lines;
  }

  /** If so, only the line's place is known. */
  boolean isTooLong() {
    return withinLine;
  }

  /** Whether no byte has its high bit set; only for an encoding with units of one byte. */
  boolean isAscii() {
    return (bits & EightBytes.MARKS) == 0;
  }

  byte[] buffer() {
    return buffer;
  }

  /** Where in the buffer the line begins. */
  int from() {
    return from;
  }

  int length() {
    return to - from;
  }

  /** How the line ends; empty if with the file. */
  String ending() {
    return ending;
  }

  /** Where in the file the line begins. */
  long offset() {
    return offset;
  }

  /** The line's number in the file, from 1; 0 if the lines before the split are not counted. */
  long number() {
    return knowsNumbers ? count : 0;
  }

  void followLines(long before) {
    count = before;
    knowsNumbers = true;
  }

  /** The end of the last line may lie in the next split, which counts it. */
  long bytesRead() {
    return Math.max(0, Math.min(nextOffset, range.end()) - range.begin());
  }

  void close() {
    FaultException.close(in);
  }
}
