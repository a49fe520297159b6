package dev.troupe.mapreduce.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.InvalidJobException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/**
 * Refuses text that would be garbled between the JVM and the system. File names, arguments and
 * variables pass in the locale's character set, which is ASCII if the locale is not installed.
 */
@InternalApi
public final class NativeText {
  /** A locale that needs no installation. */
  public static final String UTF8_LOCALE = "C.UTF-8";

  private static final Charset NAMES =
      Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));

  /** Java 17 encodes a program's arguments and variables by {@code file.encoding}. */
  private static final Charset ARGUMENTS =
      Runtime.version().feature() > 17 ? NAMES : Charset.defaultCharset();

  private static final char UNDECODED = '\ufffd';

  private NativeText() {}

  /** Whether programs that inherit this JVM's locale would know only ASCII. */
  public static boolean isAscii() {
    return NAMES.equals(StandardCharsets.US_ASCII);
  }

  /** The name, if this JVM can give it to a file. */
  public static String fileName(String name) {
    return encodable(name, NAMES);
  }

  /** The text, if this JVM can hand it to a program. */
  public static String argument(String text) {
    return encodable(text, ARGUMENTS);
  }

  private static String encodable(String text, Charset charset) {
    if (File.separatorChar == '/' && !charset.newEncoder().canEncode(text)) {
      throw new InvalidJobException(refusal(text, charset));
    }
    return text;
  }

  /** The path from a folder's listing, if its text names the same file. */
  public static Path checked(Path listed) {
    garbled(listed)
        .ifPresent(
            why -> {
              throw new InvalidJobException(why);
            });
    return listed;
  }

  /** Why the text of a path from a folder's listing is not its name; empty if it is. */
  public static Optional<String> garbled(Path listed) {
    String text = listed.toString();
    boolean whole =
        text.indexOf(UNDECODED) < 0
            || (NAMES.newEncoder().canEncode(text) && Path.of(text).equals(listed));
    return whole ? Optional.empty() : Optional.of(refusal(text, NAMES));
  }

  /** Why this JVM has not got one of its own arguments as it was typed; empty if it has. */
  public static Optional<String> garbled(String argument) {
    return argument.indexOf(UNDECODED) < 0 || wasTyped(argument)
        ? Optional.empty()
        : Optional.of(refusal(argument, NAMES));
  }

  /** Somebody may search for the replacement character itself. Linux has the bytes. */
  private static boolean wasTyped(String argument) {
    if (!NAMES.equals(UTF_8)) {
      return false;
    }
    try {
      return Files.readString(Path.of("/proc/self/cmdline"), StandardCharsets.ISO_8859_1)
          .contains(new String(argument.getBytes(UTF_8), StandardCharsets.ISO_8859_1));
    } catch (IOException notLinux) {
      return true;
    }
  }

  private static String refusal(String text, Charset charset) {
    return charset.equals(UTF_8)
        ? "'%s' is not in UTF-8".formatted(text)
        : "'%s' does not fit this JVM's character set, %s: start it in a UTF-8 locale that `locale -a` lists, such as LC_ALL=%s"
            .formatted(text, charset, UTF8_LOCALE);
  }
}
