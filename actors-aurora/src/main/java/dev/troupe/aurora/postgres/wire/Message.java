package dev.troupe.aurora.postgres.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;

/** A client's message without its length. To read beyond its end is fatal for the connection. */
public final class Message {
  public final char type;
  private final byte[] body;
  private int at;

  public Message(char type, byte[] body) {
    this.type = type;
    this.body = body;
  }

  public int size() {
    return body.length;
  }

  public int int8() {
    return Byte.toUnsignedInt(body[advance(1)]);
  }

  /** Without a sign: a statement may have 65,535 parameters. */
  public int int16() {
    return (int8() << 8) | int8();
  }

  public int int32() {
    return (int16() << 16) | int16();
  }

  public byte[] bytes(int length) {
    int from = advance(length);
    return Arrays.copyOfRange(body, from, at);
  }

  public byte[] rest() {
    return bytes(body.length - at);
  }

  /** Up to a zero byte. */
  public String string() {
    int end = at;
    while (end < body.length && body[end] != 0) {
      end++;
    }
    int from = advance(end - at + 1);
    return text(body, from, end - from);
  }

  /** The same, but it is still there to be read. */
  public String peekString() {
    int from = at;
    String string = string();
    at = from;
    return string;
  }

  public void end() {
    if (at != body.length) {
      throw PgError.violation("invalid message format");
    }
  }

  private int advance(int length) {
    if (length < 0 || length > body.length - at) {
      throw PgError.violation("insufficient data left in message");
    }
    at += length;
    return at - length;
  }

  /** Bytes that are no UTF-8 are refused, so that nothing is stored other than it was sent. */
  public static String text(byte[] bytes, int from, int length) {
    String text = new String(bytes, from, length, UTF_8);
    if (text.indexOf('\uFFFD') >= 0) {
      try {
        var unused = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, from, length));
      } catch (CharacterCodingException e) {
        throw new PgError("22021", "invalid byte sequence for encoding \"UTF8\"");
      }
    }
    return text;
  }
}
