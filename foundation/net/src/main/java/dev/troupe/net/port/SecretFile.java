package dev.troupe.net.port;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

/** Reads passwords, tokens and keys as editors and shells save them, also those of Windows. */
public final class SecretFile {
  private static final String MARK = "\uFEFF";
  private static final int MAX_BYTES = 16 << 20;

  private SecretFile() {}

  /** All of the file. A failure's message begins with the setting that names it. */
  public static String text(String setting, Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES);
      return new String(bytes, charsetOf(bytes)).replace(MARK, "");
    } catch (IOException e) {
      throw new IOException(
          "%s: cannot read %s (%s)".formatted(setting, file, e.getClass().getSimpleName()), e);
    }
  }

  /** The first line, which must not be empty. */
  public static String firstLine(String setting, Path file) throws IOException {
    String line = text(setting, file).lines().findFirst().orElse("");
    if (line.isEmpty()) {
      throw new IOException(setting + ": the first line of " + file + " is empty");
    }
    return line;
  }

  /** UTF-8, or what a byte-order mark says. That of UTF-32LE begins with that of UTF-16LE. */
  public static Charset charsetOf(byte[] text) {
    return Stream.of("UTF-32LE", "UTF-32BE", "UTF-16LE", "UTF-16BE")
        .map(Charset::forName)
        .filter(it -> startsWith(text, MARK.getBytes(it)))
        .findFirst()
        .orElse(UTF_8);
  }

  private static boolean startsWith(byte[] text, byte[] mark) {
    return text.length >= mark.length && Arrays.equals(Arrays.copyOf(text, mark.length), mark);
  }
}
