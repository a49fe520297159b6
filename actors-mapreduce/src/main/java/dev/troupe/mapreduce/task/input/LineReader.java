package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.Split;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

/**
 * Lines of text. A line ends with a line feed, or a carriage return and a line feed, which are not
 * part of it, or with the file.
 */
final class LineReader implements RecordReader<Long, String> {

  private static final int FIRST_BYTES = 256 << 10;

  private final InputStream in;
  private final TextEncoding encoding;
  private final LineRange range;
  private final int maxRecord;
  private final BadInput bad;

  private byte[] buffer = new byte[FIRST_BYTES];

  /** The next line begins here in the buffer, and here in the file. */
  private int next;

  private long nextOffset;
  private int filled;
  private boolean atEnd;
  private boolean begun;
  private long key;
  private String value;

  /** The stream begins where {@link LineCut#from()} says. */
  LineReader(InputStream in, Split split, TextEncoding encoding, int maxRecord, BadInput bad) {
    this.in = in;
    this.encoding = encoding;
    this.maxRecord = maxRecord;
    this.bad = bad;
    range = LineRange.of(split, encoding);
    nextOffset = range.from();
  }

  @Override
  public boolean next() {
    if (!begun) {
      begun = true;
      if (range.begin() > 0 && !range.isEmpty()) {
        skipLine();
      }
    }
    while (nextOffset < range.end()) {
      int end = findLineEnd();
      if (end < 0) {
        bad.found(nextOffset, tooLong());
        skipLine();
      } else if (end == next && atEnd && end == filled) {
        return false;
      } else if (readLine(end)) {
        return true;
      }
    }
    return false;
  }

  private String tooLong() {
    return String.format(
        Locale.ROOT,
        "a line of more than %,d bytes; is this text? -D %s=N allows more",
        maxRecord,
        InputParameters.MAX_RECORD);
  }

  /**
   * Where in the buffer the next line ends: at a line feed, or at the end of all; -1 if it is too
   * long.
   */
  private int findLineEnd() {
    int unit = encoding.unit();
    int at = next;
    while (true) {
      at = unit == 1 ? scan(at) : scanUnits(at);
      if (at + unit <= filled) {
        return at - next <= maxRecord ? at : -1;
      }
      if (atEnd) {
        return filled - next <= maxRecord ? filled : -1;
      }
      if (at - next > maxRecord) {
        return -1;
      }
      int scanned = at - next;
      fill();
      at = next + scanned;
    }
  }

  private int scan(int from) {
    byte[] bytes = buffer;
    int end = filled;
    int at = from;
    while (at < end && bytes[at] != '\n') {
      at++;
    }
    return at;
  }

  private int scanUnits(int from) {
    int unit = encoding.unit();
    int at = from;
    while (at + unit <= filled && !encoding.isLineEnd(buffer, at)) {
      at += unit;
    }
    return at;
  }

  /** Makes a value of the line, and goes behind it; false if it is bad and left out. */
  private boolean readLine(int end) {
    int unit = encoding.unit();
    int from = next;
    long offset = nextOffset;
    boolean hasLineEnd = end + unit <= filled;
    int after = hasLineEnd ? end + unit : end;
    nextOffset += after - next;
    next = after;
    if (offset == 0) {
      from += encoding.markLength();
    }
    int to = end;
    if (hasLineEnd && to - unit >= from && encoding.isReturn(buffer, to - unit)) {
      to -= unit;
    }
    if (!hasLineEnd && from == to) {
      return false; // The file has nothing but a byte-order mark.
    }
    key = offset;
    value = decode(from, to - from);
    if (value == null) {
      bad.found(
          offset,
          "this line is no text in %s; -D %s=... says what it is in, such as ISO-8859-1"
              .formatted(encoding.charset(), InputParameters.ENCODING));
    }
    return value != null;
  }

  /** Null if the bytes are no text. */
  private String decode(int from, int length) {
    String text = new String(buffer, from, length, encoding.charset());
    // Bytes that are none become this character, which may also stand in the text itself.
    if (text.indexOf('\ufffd') < 0 || encoding.charset().equals(StandardCharsets.ISO_8859_1)) {
      return text;
    }
    try {
      return encoding
          .charset()
          .newDecoder()
          .decode(ByteBuffer.wrap(buffer, from, length))
          .toString();
    } catch (CharacterCodingException e) {
      return null;
    }
  }

  /** Goes behind the next line end, however far that is, without keeping what lies before it. */
  private void skipLine() {
    int unit = encoding.unit();
    while (true) {
      int at = scanUnits(next);
      if (at + unit <= filled) {
        nextOffset += at + unit - next;
        next = at + unit;
        return;
      }
      nextOffset += at - next;
      next = at;
      if (atEnd) {
        nextOffset += filled - next;
        next = filled;
        return;
      }
      fill();
    }
  }

  /** Reads more behind what is left, which moves to the beginning of the buffer. */
  private void fill() {
    int left = filled - next;
    if (left > buffer.length / 2) {
      buffer = Arrays.copyOfRange(buffer, next, next + 2 * buffer.length);
    } else {
      System.arraycopy(buffer, next, buffer, 0, left);
    }
    next = 0;
    filled = left;
    try {
      int count = in.read(buffer, filled, buffer.length - filled);
      atEnd = count < 0;
      filled += Math.max(0, count);
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  @Override
  public Long key() {
    return key;
  }

  @Override
  public String value() {
    return value;
  }

  @Override
  public long bytesRead() {
    return Math.max(0, nextOffset - range.begin());
  }

  @Override
  public void close() {
    try {
      in.close();
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }
}
