package dev.troupe.gfs.s3.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.HexFormat;

/** Percent-encoding as S3 defines it. The JDK's is for forms, and replaces bad UTF-8 silently. */
public final class UriText {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private UriText() {}

  public static String encode(String text) {
    return encode(text, "-._~");
  }

  private static String encode(String text, String kept) {
    StringBuilder out = new StringBuilder(text.length());
    for (byte next : text.getBytes(UTF_8)) {
      if (next > 0 && (Character.isLetterOrDigit(next) || kept.indexOf(next) >= 0)) {
        out.append((char) next);
      } else {
        HEX.toHexDigits(out.append('%'), next);
      }
    }
    return out.toString();
  }

  /** Keeps the slashes. */
  public static String encodePath(String text) {
    return encode(text, "-._~/");
  }

  /** A plus stays a plus. */
  public static String decode(String text) {
    if (text.indexOf('%') < 0) {
      return text;
    }
    ByteBuffer in = UTF_8.encode(text);
    ByteBuffer out = ByteBuffer.allocate(in.remaining());
    while (in.hasRemaining()) {
      byte next = in.get();
      out.put(next == '%' ? (byte) (digit(in) * 16 + digit(in)) : next);
    }
    try {
      return UTF_8.newDecoder().decode(out.flip()).toString();
    } catch (CharacterCodingException e) {
      throw S3Error.INVALID_URI.because("the URI is not UTF-8");
    }
  }

  private static int digit(ByteBuffer in) {
    int digit = in.hasRemaining() ? Character.digit(in.get(), 16) : -1;
    if (digit < 0) {
      throw S3Error.INVALID_URI.because("a % in the URI lacks its two digits");
    }
    return digit;
  }
}
