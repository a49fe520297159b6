package dev.troupe.mapreduce.delta;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.task.table.FolderColumns;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts between the URIs in a log and the paths of files. */
final class FilePaths {

  /** A scheme, perhaps an authority, and a path. */
  private static final Pattern ABSOLUTE =
      Pattern.compile("(?s)([a-zA-Z][a-zA-Z0-9+.-]*):(?://([^/]*))?(/.*)");

  private static final String UNESCAPED = "-._~/=";

  private FilePaths() {}

  /** A bucket is a folder at the top of GFS; any other authority is a way to this file system. */
  static String resolved(String table, String uri) {
    Matcher absolute = ABSOLUTE.matcher(uri);
    if (!absolute.matches()) {
      return (uri.startsWith("/") ? "" : table + "/") + decoded(uri);
    }
    boolean bucket = absolute.group(1).matches("s3[an]?") && absolute.group(2) != null;
    return (bucket ? "/" + absolute.group(2) : "") + decoded(absolute.group(3));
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
