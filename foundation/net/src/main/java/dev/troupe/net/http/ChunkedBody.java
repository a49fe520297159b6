package dev.troupe.net.http;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.util.ByteStringBuilder;

/**
 * Frames a request's chunked body anew, as one HTTP chunk for the bytes that have just arrived.
 * Pekko keeps a chunk in memory until it is whole, and clients send each write as one, of any size.
 */
public final class ChunkedBody {

  private enum State {
    SIZE,
    DATA,
    END_OF_DATA,
    /** Behind the last chunk or a fault. Pekko judges the rest. */
    OVER
  }

  private static final int MAX_LINE = 300;
  private static final Pattern SIZE_LINE = Pattern.compile("0*(\\p{XDigit}{1,15})[ \t]*(;.*)?\r\n");
  private static final String CRLF = "\r\n";

  private final StringBuilder line = new StringBuilder();
  private State state = State.SIZE;
  private long lacking;

  /** Empty for no bytes, since a chunk without any would end the body. */
  public static ByteString chunk(ByteString data) {
    return data.isEmpty()
        ? data
        : ByteString.fromString(Integer.toHexString(data.size()) + CRLF)
            .concat(data)
            .concat(ByteString.fromString(CRLF));
  }

  boolean isOver() {
    return state == State.OVER;
  }

  /** Returns how many of the bytes it has taken: all, unless it is over. */
  int reframe(ByteString bytes, ByteStringBuilder out) {
    ByteStringBuilder data = new ByteStringBuilder();
    String end = "";
    int at = 0;
    while (at < bytes.size() && state != State.OVER) {
      if (state == State.DATA) {
        int count = (int) Math.min(lacking, bytes.size() - at);
        data.append(bytes.slice(at, at + count));
        at += count;
        lacking -= count;
        state = lacking == 0 ? State.END_OF_DATA : State.DATA;
      } else {
        char next = (char) (bytes.apply(at++) & 0xff);
        line.append(next);
        if (next == '\n' || line.length() > MAX_LINE) {
          end = endLine();
        }
      }
    }
    out.append(chunk(data.result())).append(ByteString.fromString(end));
    return at;
  }

  /** Returns the line that ends the body, or else nothing. */
  private String endLine() {
    String text = line.toString();
    line.setLength(0);
    if (state == State.END_OF_DATA && text.equals(CRLF)) {
      state = State.SIZE;
      return "";
    }
    Matcher size = SIZE_LINE.matcher(text);
    if (state != State.SIZE || !size.matches()) {
      state = State.OVER;
      return "?" + CRLF; // no size, so Pekko fails the body
    }
    lacking = Long.parseLong(size.group(1), 16);
    state = lacking == 0 ? State.OVER : State.DATA;
    return lacking == 0 ? "0" + CRLF : "";
  }
}
