package dev.troupe.gfs.webhdfs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.HexFormat;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;

/**
 * Escapes the bytes beyond ASCII in the request lines of one connection. Hadoop's client sends such
 * paths as they are, and Pekko HTTP would refuse them.
 *
 * <p>It hands a chunked body to {@link ChunkedBody}. It does not look for the end of a body, so a
 * connection should end with a request that has one.
 */
final class RequestLines {

  private enum State {
    REQUEST_LINE,
    HEADERS,
    BODY
  }

  private static final int MOST_KEPT = 32;
  private static final Pattern CHUNKED = Pattern.compile("transfer-encoding:\\s*chunked\\s*");
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  /** The beginning of the present line, without its CR. */
  private final StringBuilder line = new StringBuilder();

  private State state = State.REQUEST_LINE;
  private boolean hasBody;
  private UnaryOperator<ByteString> body = UnaryOperator.identity();

  ByteString escaped(ByteString bytes) {
    if (state == State.BODY) {
      return body.apply(bytes);
    }
    byte[] in = bytes.toArray();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int at = 0;
    for (; at < in.length && state != State.BODY; at++) {
      if (state == State.REQUEST_LINE && in[at] < 0) {
        out.writeBytes(("%" + HEX.toHexDigits(in[at])).getBytes(UTF_8));
      } else {
        out.write(in[at]);
      }
      if (in[at] == '\n') {
        endLine(line.toString().toLowerCase(Locale.ROOT));
      } else if (in[at] != '\r' && line.length() < MOST_KEPT) {
        line.append((char) (in[at] & 0xff));
      }
    }
    return ByteString.fromArrayUnsafe(out.toByteArray()).concat(body.apply(bytes.drop(at)));
  }

  private void endLine(String text) {
    line.setLength(0);
    if (state == State.REQUEST_LINE) {
      state = text.isEmpty() ? State.REQUEST_LINE : State.HEADERS;
    } else if (text.isEmpty()) {
      state = hasBody ? State.BODY : State.REQUEST_LINE;
    } else {
      hasBody |= text.startsWith("transfer-encoding");
      hasBody |= text.startsWith("content-length") && !text.equals("content-length: 0");
      if (CHUNKED.matcher(text).matches()) {
        body = new ChunkedBody()::reframed;
      }
    }
  }
}
