package dev.troupe.frangipani;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.util.Arrays;
import org.apache.pekko.annotation.InternalApi;

/**
 * Converts between a name's bytes and its string. A byte that is no part of UTF-8 becomes the lone
 * surrogate U+DC00 plus its value, as in Python (PEP 383), so no two names share a string.
 */
@InternalApi
public final class NameBytes {

  static final int MAX_NAME_BYTES = 255;

  private static final int ESCAPE = 0xDC00;

  private NameBytes() {}

  public static String decode(byte[] bytes) {
    String plain = new String(bytes, UTF_8);
    if (plain.indexOf(0xFFFD) < 0) {
      return plain;
    }
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length);
    CharsetDecoder decoder = UTF_8.newDecoder();
    while (decoder.decode(in, out, true).isError()) {
      out.put((char) (ESCAPE + Byte.toUnsignedInt(in.get())));
    }
    return out.flip().toString();
  }

  public static byte[] encode(String name) {
    if (!hasEscapes(name)) {
      return name.getBytes(UTF_8);
    }
    ByteBuffer out = ByteBuffer.allocate(3 * name.length());
    for (int point : name.codePoints().toArray()) {
      if (isEscape(point)) {
        out.put((byte) point);
      } else {
        out.put(Character.toString(point).getBytes(UTF_8));
      }
    }
    return Arrays.copyOf(out.array(), out.position());
  }

  /** Quotes each byte of a path that a URI cannot have. */
  public static String toUriPath(String path) {
    String quoted = URLEncoder.encode(new String(encode(path), ISO_8859_1), ISO_8859_1);
    return quoted.replace("+", "%20").replace("%2F", "/");
  }

  /** Returns a URI's path. {@link URI#getPath} would replace the bytes that are not UTF-8. */
  public static String pathOf(URI uri) {
    String quoted = new String(encode(uri.getRawPath()), ISO_8859_1).replace("+", "%2B");
    return decode(URLDecoder.decode(quoted, ISO_8859_1).getBytes(ISO_8859_1));
  }

  /** Whether some of the name's bytes are not UTF-8. */
  public static boolean hasEscapes(String name) {
    for (int i = 0; i < name.length(); i++) {
      if (isEscape(name.charAt(i)) && (i == 0 || !Character.isHighSurrogate(name.charAt(i - 1)))) {
        return true;
      }
    }
    return false;
  }

  /** Whether {@link #decode} can give this string. Any other would be a second spelling. */
  public static boolean isCanonical(String name) {
    return decode(encode(name)).equals(name);
  }

  private static boolean isEscape(int point) {
    return point >= ESCAPE + 0x80 && point <= ESCAPE + 0xFF;
  }

  public static boolean isTooLong(String name) {
    return 3 * name.length() > MAX_NAME_BYTES && NameBytes.encode(name).length > MAX_NAME_BYTES;
  }
}
