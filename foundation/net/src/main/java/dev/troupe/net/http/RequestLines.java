package dev.troupe.net.http;

import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.util.ByteStringBuilder;

/**
 * Escapes the bytes beyond ASCII in the request lines of one connection. Hadoop's client sends such
 * paths as they are, and Pekko HTTP would refuse them. It hands a chunked body to {@link
 * ChunkedBody}.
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

  /** More than any line that the patterns match. */
  private static final int MOST_KEPT = 64;

  private static final Pattern CHUNKED =
      Pattern.compile("transfer-encoding:\\s{0,9}chunked\\s{0,9}");
  private static final Pattern LENGTH = Pattern.compile("content-length: ?(\\d{1,18})");
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  /** The beginning of the present line, without its CR. */
  private final StringBuilder line = new StringBuilder();

  private State state = State.REQUEST_LINE;
  private State afterHeaders = State.REQUEST_LINE;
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
      default -> count = takeLine(bytes, out);
    }
    return count;
  }

  private int takeLine(ByteString bytes, ByteStringBuilder out) {
    for (int at = 0; at < bytes.size(); at++) {
      byte next = bytes.apply(at);
      if (state == State.REQUEST_LINE && next < 0) {
        out.append(ByteString.fromString("%" + HEX.toHexDigits(next)));
      } else {
        out.putByte(next);
      }
      if (next == '\n') {
        endLine(line.toString().toLowerCase(Locale.ROOT));
        return at + 1;
      } else if (next != '\r' && line.length() < MOST_KEPT) {
        line.append((char) (next & 0xff));
      }
    }
    return bytes.size();
  }

  private void endLine(String text) {
    line.setLength(0);
    if (state == State.REQUEST_LINE) {
      state = text.isEmpty() ? State.REQUEST_LINE : State.HEADERS;
    } else if (text.isEmpty()) {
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
