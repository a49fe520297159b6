package dev.troupe.mapreduce.delta;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.table.FolderColumns;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts between the URIs in a log and the paths of files. */
final class FilePaths {

  /** A scheme, perhaps an authority, and a path. */
  private static final Pattern ABSOLUTE =
      Pattern.compile("(?s)([a-zA-Z][a-zA-Z0-9+.-]*):(?://([^/]*))?(/.*)");

  private static final String UNESCAPED = "-._~/=";

  private FilePaths() {}

  /**
   * The path that a URI has in this file system, where a bucket of S3 is a folder at the top. The
   * URI of another store stays as it is, and so equals no path.
   */
  static String resolved(String table, String uri) {
    Matcher absolute = ABSOLUTE.matcher(uri);
    if (!absolute.matches()) {
      return (uri.startsWith("/") ? "" : table + "/") + decoded(uri);
    }
    String authority = Objects.requireNonNullElse(absolute.group(2), "");
    String path = decoded(absolute.group(3));
    return switch (absolute.group(1).toLowerCase(Locale.ROOT)) {
      case "s3", "s3a", "s3n" -> authority.isEmpty() ? uri : "/" + authority + path;
      case "file" -> authority.matches("|localhost") ? path : uri;
      case "webhdfs", "swebhdfs" -> path;
      default -> uri;
    };
  }

  /** Refuses a result of {@link #resolved} that lies in another store. */
  static void checkHere(String table, String path) {
    if (ABSOLUTE.matcher(path).matches()) {
      throw new InvalidJobException(
          "the log of %s needs %s, which lies in another store; a shallow clone has no files of its own, so copy the table with its rows"
              .formatted(table, path));
    }
  }

  static String decoded(String uri) {
    return uri.indexOf('%') < 0 ? uri : FolderColumns.unescaped(uri);
  }

  /** The URI of a path relative to its table. */
  static String encoded(String path) {
    StringBuilder uri = new StringBuilder();
    for (byte one : path.getBytes(UTF_8)) {
      if (one > 0 && (Character.isLetterOrDigit(one) || UNESCAPED.indexOf(one) >= 0)) {
        uri.append((char) one);
      } else {
        uri.append('%').append(HexFormat.of().withUpperCase().toHexDigits(one));
      }
    }
    return uri.toString();
  }
}
