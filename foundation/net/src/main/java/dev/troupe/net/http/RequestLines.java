package dev.troupe.net.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.util.ByteStringBuilder;

/**
 * Escapes the bytes beyond ASCII in the request lines of one connection. Hadoop's client sends such
 * paths as they are, and Pekko HTTP would refuse them. It hands a chunked body to {@link
 * ChunkedBody}.
 *
 * <p>Pekko normalizes or hides some headers that signatures cover, so each of these gets a copy
 * such as {@code Raw-Content-Type}.
 */
final class RequestLines {

  private enum State {
    REQUEST_LINE,
    HEADERS,
    COUNTED_BODY,
    CHUNKED_BODY,
    TRAILERS,
    /** Behind unusual framing, which Pekko might read differently, no byte is changed. */
    UNKNOWN
  }

  /** Pekko refuses a shorter header already. */
  private static final int MAX_KEPT = 64 << 10;

  private static final List<String> COPIED =
      List.of(
          "content-type",
          "content-encoding",
          "content-length",
          "transfer-encoding",
          "host",
          "expect");

  private static final Pattern CHUNKED = Pattern.compile("transfer-encoding:\\s*chunked\\s*");
  private static final Pattern LENGTH = Pattern.compile("content-length: ?(\\d{1,18})");
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  /** The present header, which is held back until it is whole. */
  private final StringBuilder line = new StringBuilder();

  private volatile State state = State.REQUEST_LINE;
  private State afterHeaders = State.REQUEST_LINE;
  private boolean begun;
  private long lacking;
  private ChunkedBody chunks;

  ByteString escaped(ByteString bytes) {
    ByteStringBuilder out = new ByteStringBuilder();
    for (ByteString left = bytes; !left.isEmpty(); ) {
      left = left.drop(take(left, out));
    }
    // Pekko's parser indexes the bytes, which is slow among many fragments.
    return out.result().compact();
  }

  /** Then the connection must end, as a further request could bring its own copies. */
  boolean hasLostTrack() {
    return state == State.UNKNOWN;
  }

  /** Returns how many bytes it has taken in the present state. */
  private int take(ByteString bytes, ByteStringBuilder out) {
    int count = bytes.size();
    switch (state) {
      case UNKNOWN -> out.append(bytes);
      case COUNTED_BODY -> {
        count = (int) Math.min(lacking, count);
        out.append(bytes.take(count));
        lacking -= count;
        state = lacking == 0 ? State.REQUEST_LINE : state;
      }
      case CHUNKED_BODY -> {
        count = chunks.reframe(bytes, out);
        state = chunks.isOver() ? State.TRAILERS : state;
      }
      case REQUEST_LINE -> count = takeRequestLine(bytes, out);
      default -> count = takeHeader(bytes, out);
    }
    return count;
  }

  private int takeRequestLine(ByteString bytes, ByteStringBuilder out) {
    for (int at = 0; at < bytes.size(); at++) {
      byte next = bytes.apply(at);
      if (next < 0) {
        out.append(ByteString.fromString("%" + HEX.toHexDigits(next)));
      } else {
        out.putByte(next);
      }
      if (next == '\n' && begun) {
        begun = false;
        state = State.HEADERS;
        return at + 1;
      }
      begun |= next != '\r' && next != '\n';
    }
    return bytes.size();
  }

  private int takeHeader(ByteString bytes, ByteStringBuilder out) {
    int end = bytes.indexOf((byte) '\n');
    int count = end < 0 ? bytes.size() : end + 1;
    line.append(bytes.take(count).decodeString(ISO_8859_1));
    if (end >= 0) {
      String text = line.substring(0, line.length() - 1).replace("\r", "").toLowerCase(Locale.ROOT);
      if (text.startsWith("raw-")) {
        line.insert(0, "Sent-");
      } else if (COPIED.contains(text.split(":", 2)[0])) {
        line.insert(0, "Raw-" + line);
      }
      endHeader(text);
    } else if (line.length() > MAX_KEPT) {
      state = State.UNKNOWN;
    } else {
      return count;
    }
    out.putBytes(validUtf8(line.toString().getBytes(ISO_8859_1)));
    line.setLength(0);
    return count;
  }

  /** Pekko decodes without checking, so a letter in Latin-1 would swallow the end of its line. */
  private static byte[] validUtf8(byte[] header) {
    return new String(header, UTF_8).getBytes(UTF_8);
  }

  private void endHeader(String text) {
    if (text.isEmpty()) {
      state = afterHeaders;
      afterHeaders = State.REQUEST_LINE;
    } else if (text.charAt(0) <= ' '
        || text.startsWith("transfer-encoding")
        || text.startsWith("content-length")) {
      boolean first = state == State.HEADERS && afterHeaders == State.REQUEST_LINE;
      afterHeaders = first ? beginBody(text) : State.UNKNOWN;
    }
  }

  private State beginBody(String header) {
    Matcher length = LENGTH.matcher(header);
    if (length.matches()) {
      lacking = Long.parseLong(length.group(1));
      return State.COUNTED_BODY;
    }
    chunks = new ChunkedBody();
    return CHUNKED.matcher(header).matches() ? State.CHUNKED_BODY : State.UNKNOWN;
  }
}
