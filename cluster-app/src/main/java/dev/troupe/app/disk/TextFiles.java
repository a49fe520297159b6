package dev.troupe.app.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.net.port.SecretFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;

/** Text as editors and shells write it: UTF-8, or what a byte-order mark says. */
public final class TextFiles {

  private static final String MARK = "\uFEFF";

  private TextFiles() {}

  /** The text without its mark; fails for bytes that are not of the encoding. */
  public static String read(Path file) throws IOException {
    return decode(Files.readAllBytes(file));
  }

  /** The same for bytes that come from elsewhere. */
  public static String decode(byte[] bytes) throws IOException {
    Charset charset = SecretFile.charsetOf(bytes);
    try {
      String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return text.startsWith(MARK) ? text.substring(1) : text;
    } catch (CharacterCodingException e) {
      throw new IOException("not text in " + charset, e);
    }
  }

  /** True for a file whose mark names another encoding than UTF-8. */
  public static boolean isWide(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      return !SecretFile.charsetOf(in.readNBytes(Integer.BYTES)).equals(UTF_8);
    }
  }
}
