package dev.troupe.raft.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import org.apache.pekko.annotation.InternalApi;

/** Turns a reply in version 3 of the protocol into version 2, as Redis would have written it. */
@InternalApi
public final class Resp2 {

  private static final byte[] NULL = "$-1\r\n".getBytes(ISO_8859_1);
  private static final int FORMAT_BYTES = "txt:".length();

  private interface Sink {
    void write(byte[] bytes, int from, int length);
  }

  private Resp2() {}

  /** The same array if nothing in it differs. */
  public static byte[] of(byte[] reply) {
    return switch (reply[0]) {
      case '+', '-', ':', '$' -> reply;
      case '_' -> NULL;
      default -> isNeeded(reply) ? rewritten(reply) : reply;
    };
  }

  private static boolean isNeeded(byte[] reply) {
    for (ReplyWalk walk = new ReplyWalk(reply); !walk.isAtEnd(); walk.step()) {
      if ("$*:+-".indexOf(walk.type()) < 0) {
        return true;
      }
    }
    return false;
  }

  /** Measures first, since a reply within a script may take much of the heap. */
  private static byte[] rewritten(byte[] reply) {
    int[] size = {0};
    rewrite(reply, (bytes, from, length) -> size[0] += length);
    ByteBuffer out = ByteBuffer.allocate(size[0]);
    rewrite(reply, out::put);
    return out.array();
  }

  private static void write(Sink out, byte[] bytes) {
    out.write(bytes, 0, bytes.length);
  }

  private static void rewrite(byte[] reply, Sink out) {
    ReplyWalk walk = new ReplyWalk(reply);
    while (!walk.isAtEnd()) {
      int from = walk.position();
      int number = (int) walk.step();
      int end = walk.position() - 2;
      switch (reply[from]) {
        case '_' -> write(out, NULL);
        case '%' -> write(out, arrayHead(2 * number));
        case '~', '>' -> write(out, arrayHead(number));
        case '#' -> write(out, Resp.integer(reply[from + 1] == 't' ? 1 : 0));
        case ',', '(' -> write(out, Resp.bulk(reply, from + 1, end - from - 1));
        case '=' ->
            write(out, Resp.bulk(reply, end - number + FORMAT_BYTES, number - FORMAT_BYTES));
        default -> out.write(reply, from, walk.position() - from);
      }
    }
  }

  private static byte[] arrayHead(int count) {
    return ("*" + count + "\r\n").getBytes(ISO_8859_1);
  }
}
