package dev.troupe.aurora.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes a client's messages, and reads a server's in short. */
final class Frames {
  private static final Pattern STATE = Pattern.compile("\0C(.{5})\0");

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

  static Frames login() {
    return new Frames().add('\0', Startup.VERSION_3, "user", "u", "");
  }

  /** A String ends with a zero, a Character is a byte, and type 0 is none. */
  Frames add(char type, Object... parts) {
    ByteBuf body = Unpooled.buffer().writeInt(0);
    for (Object part : parts) {
      if (part instanceof String text) {
        body.writeBytes(text.getBytes(UTF_8)).writeByte(0);
      } else if (part instanceof Integer number) {
        body.writeInt(number);
      } else if (part instanceof Short number) {
        body.writeShort(number);
      } else if (part instanceof Character letter) {
        body.writeByte(letter);
      } else {
        body.writeBytes((byte[]) part);
      }
    }
    if (type != 0) {
      bytes.write(type);
    }
    bytes.writeBytes(ByteBufUtil.getBytes(body.setInt(0, body.readableBytes())));
    return this;
  }

  Frames query(String sql) {
    return add('Q', sql);
  }

  /** Parse and Bind of the unnamed statement and portal, with arguments as text. */
  Frames bind(String sql, String... arguments) {
    List<Object> parts = new ArrayList<>(List.of("", "", (short) 0, (short) arguments.length));
    for (String argument : arguments) {
      parts.addAll(List.of(argument.length(), argument.getBytes(UTF_8)));
    }
    parts.add((short) 0);
    return add('P', "", sql, (short) 0).add('B', parts.toArray());
  }

  Frames execute(String sql, String... arguments) {
    return bind(sql, arguments).add('E', "", 0);
  }

  Frames sync() {
    return add('S');
  }

  byte[] bytes() {
    return bytes.toByteArray();
  }

  /** Each message's type, with the SQLSTATE, tag or status. Throws if one is not whole. */
  static String inShort(byte[] answers) {
    List<String> all = new ArrayList<>();
    for (ByteBuffer in = ByteBuffer.wrap(answers); in.hasRemaining(); ) {
      char type = (char) in.get();
      byte[] body = new byte[in.getInt() - 4];
      in.get(body);
      String text = new String(body, UTF_8);
      Matcher state = STATE.matcher(text);
      if ((type == 'E' || type == 'N') && state.find()) {
        all.add(type + ":" + state.group(1));
      } else if (type == 'C' || type == 'Z') {
        all.add(type + ":" + text.replace("\0", ""));
      } else if ("RSK".indexOf(type) < 0) {
        all.add("" + type);
      }
    }
    return String.join(" ", all);
  }
}
