package dev.troupe.craq.memcached;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.craq.memcached.BinaryProtocol.Header;
import dev.troupe.craq.memcached.BinaryProtocol.Status;
import dev.troupe.net.port.ClientLogin;
import io.netty.buffer.ByteBuf;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses what a client sends until it has logged in: SASL PLAIN in the binary protocol, and in the
 * text protocol a {@code set} of "USER SECRET", as with {@code memcached -Y}.
 */
record LoginProtocol(ClientLogin login) implements Protocol {
  /** Nobody who has not logged in makes the port hold more. */
  private static final int MAX_BYTES = 2048;

  private static final int VERSION = 0x0b;
  private static final int SASL_MECHANISMS = 0x20;
  private static final int SASL_AUTH = 0x21;
  private static final Pattern SET =
      Pattern.compile("set \\S+ \\S+ \\S+ (\\d{1,3})( noreply)? *\r?\n");

  @Override
  public Request<?> read(ByteBuf in) {
    return in.getByte(in.readerIndex()) == BinaryProtocol.MAGIC ? binary(in) : text(in);
  }

  private Request<?> binary(ByteBuf in) {
    if (in.readableBytes() < BinaryProtocol.HEADER) {
      return null;
    }
    int at = in.readerIndex();
    Header header = new Header(in.getUnsignedByte(at + 1), in.getInt(at + 12), 0, false);
    Request<?> refusal = Request.close(out -> header.refuse(out, Status.AUTH_ERROR));
    long length = in.getUnsignedInt(at + 8);
    if (length > MAX_BYTES) {
      return refusal;
    } else if (in.readableBytes() < BinaryProtocol.HEADER + length) {
      return null;
    }
    String body = in.skipBytes(BinaryProtocol.HEADER).readSlice((int) length).toString(UTF_8);
    // The name and the secret follow the mechanism and an identity to act as, which is ignored.
    return switch (header.opcode()) {
      case VERSION -> answer(header, Stats.VERSION);
      case SASL_MECHANISMS -> answer(header, "PLAIN");
      case SASL_AUTH ->
          logIn(body.substring(body.indexOf('\0') + 1), "\0")
              ? login
                  .overShare()
                  .<Request<?>>map(why -> Request.close(out -> header.fail(out, why)))
                  .orElseGet(() -> answer(header, "Authenticated"))
              : refusal;
      default -> refusal;
    };
  }

  private static Request<?> answer(Header header, String text) {
    return Request.answer(out -> header.succeed(out, 0, text.getBytes(UTF_8)));
  }

  private Request<?> text(ByteBuf in) {
    String start =
        in.toString(in.readerIndex(), Math.min(in.readableBytes(), MAX_BYTES), ISO_8859_1);
    Matcher set = SET.matcher(start);
    if (!set.lookingAt()) {
      boolean unfinished = start.indexOf('\n') < 0 && start.length() < MAX_BYTES;
      return unfinished ? null : Lines.sayAndClose("CLIENT_ERROR unauthenticated");
    }
    int length = Integer.parseInt(set.group(1)) + 2;
    if (in.readableBytes() < set.end() + length) {
      return null;
    }
    return logIn(in.skipBytes(set.end()).readSlice(length).toString(UTF_8).strip(), " ")
        ? login
            .overShare()
            .<Request<?>>map(why -> Lines.sayAndClose("SERVER_ERROR " + why))
            .orElseGet(() -> Lines.say("STORED", set.group(2) != null))
        : Lines.sayAndClose("CLIENT_ERROR authentication failure");
  }

  private boolean logIn(String nameAndSecret, String separator) {
    String[] both = nameAndSecret.split(separator, 2);
    boolean right = both.length == 2 && login.byPassword(both[0], both[1]);
    if (!right) {
      login.failed("memcached", both[0]);
    }
    return right;
  }
}
