package dev.troupe.raft.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;

/** Turns a reply in version 3 of the protocol into version 2, as Redis would have written it. */
public final class Resp2 {

  private static final byte[] NULL = "$-1\r\n".getBytes(ISO_8859_1);
  private static final int FORMAT_BYTES = "txt:".length();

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

  private static byte[] rewritten(byte[] reply) {
    ByteArrayOutputStream out = new ByteArrayOutputStream(reply.length + 64);
    ReplyWalk walk = new ReplyWalk(reply);
    while (!walk.isAtEnd()) {
      int from = walk.position();
      int number = (int) walk.step();
      int end = walk.position() - 2;
      switch (reply[from]) {
        case '_' -> out.writeBytes(NULL);
        case '%' -> out.writeBytes(arrayHead(2 * number));
        case '~', '>' -> out.writeBytes(arrayHead(number));
        case '#' -> out.writeBytes(Resp.integer(reply[from + 1] == 't' ? 1 : 0));
        case ',', '(' -> out.writeBytes(Resp.bulk(reply, from + 1, end - from - 1));
        case '=' ->
            out.writeBytes(Resp.bulk(reply, end - number + FORMAT_BYTES, number - FORMAT_BYTES));
        default -> out.write(reply, from, walk.position() - from);
      }
    }
    return out.toByteArray();
  }

  private static byte[] arrayHead(int count) {
    return ("*" + count + "\r\n").getBytes(ISO_8859_1);
  }
}
