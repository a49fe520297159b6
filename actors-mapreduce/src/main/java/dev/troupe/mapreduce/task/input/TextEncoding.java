package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.api.Parameters;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnsupportedCharsetException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * In which character set a file is, and how its lines end there.
 *
 * @param charset without anything that depends on a mark: UTF-16LE rather than UTF-16
 * @param lineFeed the bytes of a line feed; it is looked for at multiples of their number
 * @param lineReturn the bytes of a carriage return
 * @param markLength bytes of the byte-order mark at the beginning of the file
 * @param replaces whether bytes that are no text become U+FFFD, or make their line a bad record
 */
public record TextEncoding(
    Charset charset, byte[] lineFeed, byte[] lineReturn, int markLength, boolean replaces) {

  private record Mark(Charset charset, byte[] bytes) {
    static Mark of(Charset charset) {
      return new Mark(charset, "\ufeff".getBytes(charset));
    }

    boolean begins(byte[] head) {
      return head.length >= bytes.length
          && Arrays.equals(head, 0, bytes.length, bytes, 0, bytes.length);
    }
  }

  private static final Charset UTF_32BE = Charset.forName("UTF-32BE");
  private static final Charset UTF_32LE = Charset.forName("UTF-32LE");

  /** What names without an order of bytes mean where there is no mark. */
  private static final Map<String, Charset> BIG_ENDIAN =
      Map.of("UTF-16", StandardCharsets.UTF_16BE, "UTF-32", UTF_32BE);

  /** The mark of UTF-32LE begins with that of UTF-16LE, and so stands before it. */
  private static final List<Mark> MARKS =
      List.of(
          Mark.of(StandardCharsets.UTF_8),
          Mark.of(UTF_32BE),
          Mark.of(UTF_32LE),
          Mark.of(StandardCharsets.UTF_16BE),
          Mark.of(StandardCharsets.UTF_16LE));

  /**
   * What the mark at the beginning of the file says; else what the job says by {@link
   * InputParameters#ENCODING}; else UTF-8, or UTF-16 if each other byte there is a zero.
   */
  static TextEncoding of(byte[] head, Parameters parameters) {
    for (Mark mark : MARKS) {
      if (mark.begins(head)) {
        return of(mark.charset, mark.bytes.length, parameters);
      }
    }
    String wanted = parameters.get(InputParameters.ENCODING, "");
    Charset charset = wanted.isEmpty() ? unmarked(head) : named(wanted);
    return of(BIG_ENDIAN.getOrDefault(charset.name(), charset), 0, parameters);
  }

  /** Without a mark, two characters of ASCII in UTF-16 are valid UTF-8 too, but never meant so. */
  private static Charset unmarked(byte[] head) {
    if (head.length >= 4 && head[0] != 0 && head[1] == 0 && head[2] != 0 && head[3] == 0) {
      return StandardCharsets.UTF_16LE;
    }
    if (head.length >= 4 && head[0] == 0 && head[1] != 0 && head[2] == 0 && head[3] != 0) {
      return StandardCharsets.UTF_16BE;
    }
    return StandardCharsets.UTF_8;
  }

  private static Charset named(String name) {
    try {
      return Charset.forName(name);
    } catch (IllegalCharsetNameException | UnsupportedCharsetException e) {
      throw new IllegalArgumentException(
          "%s: this JVM knows no character set '%s'".formatted(InputParameters.ENCODING, name), e);
    }
  }

  private static TextEncoding of(Charset charset, int markLength, Parameters parameters) {
    byte[] lineFeed = charset.canEncode() ? "\n".getBytes(charset) : new byte[0];
    boolean known =
        lineFeed.length == 2
            || lineFeed.length == 4
            || (lineFeed.length == 1 && lineFeed[0] == '\n');
    if (!known) {
      throw new IllegalArgumentException(
          "%s: the ends of lines cannot be found in %s"
              .formatted(InputParameters.ENCODING, charset.name()));
    }
    return new TextEncoding(
        charset,
        lineFeed,
        "\r".getBytes(charset),
        markLength,
        InputParameters.replacesMalformed(parameters));
  }

  /** Ends a sentence about bytes that cannot be decoded. */
  String noText() {
    return ("no text in %s; -D %s=replace reads on and replaces the bad bytes, or"
            + " -D %s=... says what it is in, such as windows-1252")
        .formatted(charset, InputParameters.MALFORMED, InputParameters.ENCODING);
  }

  /** Whether each byte of ASCII is that character, wherever it stands. */
  public boolean keepsAscii() {
    return charset.name().matches("UTF-8|US-ASCII|ISO-8859-.*|windows-125.");
  }

  int unit() {
    return lineFeed.length;
  }

  boolean isFeed(byte[] bytes, int at) {
    return isUnit(bytes, at, lineFeed);
  }

  boolean isReturn(byte[] bytes, int at) {
    return isUnit(bytes, at, lineReturn);
  }

  private static boolean isUnit(byte[] bytes, int at, byte[] unit) {
    for (int i = 0; i < unit.length; i++) {
      if (bytes[at + i] != unit[i]) {
        return false;
      }
    }
    return true;
  }
}
