package dev.troupe.aurora.postgres;

import dev.troupe.aurora.postgres.wire.Message;
import dev.troupe.aurora.postgres.wire.PgError;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Cuts the data of COPY, in text or CSV, into rows. A message may end anywhere within a row. */
final class CopyRows {
  /**
   * How the rows are written.
   *
   * @param nothing what stands for NULL
   */
  record Format(boolean csv, boolean header, char delimiter, String nothing) {}

  private static final int MAX_COLUMNS = 32_767;
  private static final byte[] END_MARKER = {'\\', '.'};

  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final Format format;
  private final int maxLineBytes;
  private final Consumer<List<String>> rows;
  private long number = 1;

  /** In CSV within quotes; in text after a backslash. */
  private boolean shielded;

  private boolean afterReturn;
  private boolean ended;
  private boolean hasLoneReturns;
  private boolean hasLineFeeds;

  CopyRows(Format format, int maxLineBytes, Consumer<List<String>> rows) {
    this.format = format;
    this.maxLineBytes = maxLineBytes;
    this.rows = rows;
  }

  /** Of the line that is being read, from 1. */
  long lineNumber() {
    return number;
  }

  int heldBytes() {
    return line.size();
  }

  void add(byte[] data, int from, int to) {
    for (int at = from; at < to; at++) {
      byte b = data[at];
      boolean secondHalf = afterReturn && b == '\n';
      checkLineEnds(b);
      afterReturn = !shielded && b == '\r';
      if (shielded || (b != '\n' && b != '\r')) {
        line.write(b);
        shielded = format.csv() ? shielded ^ (b == '"') : !shielded && b == '\\';
      } else if (!secondHalf) {
        endLine();
      }
    }
    if (line.size() > maxLineBytes) {
      throw new PgError("54000", "a line is longer than max-request-bytes, " + maxLineBytes);
    }
  }

  /** A carriage return within a value would otherwise make two rows of one. */
  private void checkLineEnds(byte next) {
    hasLoneReturns |= afterReturn && next != '\n';
    hasLineFeeds |= !shielded && next == '\n';
    if (hasLoneReturns && hasLineFeeds) {
      throw new PgError("22P04", "literal carriage return found in data");
    }
  }

  /** The last line may lack its end. */
  void finish() {
    if (shielded) {
      throw new PgError("22P04", format.csv() ? "unterminated CSV quoted field" : "lone backslash");
    }
    if (line.size() > 0) {
      endLine();
    }
  }

  private void endLine() {
    byte[] bytes = line.toByteArray();
    line.reset();
    if (ended && bytes.length > 0 && !Arrays.equals(bytes, END_MARKER)) {
      throw new PgError("22P04", "rows follow the end-of-data marker \\.");
    }
    ended |= Arrays.equals(bytes, END_MARKER);
    if (!ended && !(format.header() && number == 1)) {
      rows.accept(fields(bytes, number == 1 && hasByteOrderMark(bytes) ? 3 : 0));
    }
    number++;
  }

  private static boolean hasByteOrderMark(byte[] b) {
    return b.length >= 3 && b[0] == (byte) 0xEF && b[1] == (byte) 0xBB && b[2] == (byte) 0xBF;
  }

  private List<String> fields(byte[] bytes, int from) {
    List<String> fields = new ArrayList<>();
    ByteArrayOutputStream field = new ByteArrayOutputStream();
    for (int start = from; start <= bytes.length && fields.size() <= MAX_COLUMNS; ) {
      field.reset();
      int end = format.csv() ? csvField(bytes, start, field) : textField(bytes, start, field);
      boolean isNull = Message.text(bytes, start, end - start).equals(format.nothing());
      fields.add(isNull ? null : Message.text(field.toByteArray(), 0, field.size()));
      start = end + 1;
    }
    return fields;
  }

  private int csvField(byte[] bytes, int start, ByteArrayOutputStream field) {
    boolean quoted = false;
    int at = start;
    for (; at < bytes.length && (quoted || bytes[at] != format.delimiter()); at++) {
      if (bytes[at] != '"') {
        field.write(bytes[at]);
      } else if (quoted && at + 1 < bytes.length && bytes[at + 1] == '"') {
        field.write(bytes[++at]);
      } else {
        quoted = !quoted;
      }
    }
    return at;
  }

  private int textField(byte[] bytes, int start, ByteArrayOutputStream field) {
    int at = start;
    while (at < bytes.length && bytes[at] != format.delimiter()) {
      if (bytes[at] == '\\') {
        at = escape(bytes, at + 1, field);
      } else {
        field.write(bytes[at++]);
      }
    }
    return at;
  }

  /** What follows a backslash: up to three octal or two hexadecimal digits, or one character. */
  private static int escape(byte[] bytes, int start, ByteArrayOutputStream field) {
    int radix = bytes[start] == 'x' ? 16 : 8;
    int first = radix == 16 ? start + 1 : start;
    int at = first;
    int value = 0;
    while (at < Math.min(bytes.length, start + 3) && Character.digit(bytes[at], radix) >= 0) {
      value = value * radix + Character.digit(bytes[at++], radix);
    }
    if (at > first) {
      field.write(value);
      return at;
    }
    int letter = "bfnrtv".indexOf(bytes[start]);
    field.write(letter < 0 ? bytes[start] : "\b\f\n\r\t\013".charAt(letter));
    return start + 1;
  }
}
