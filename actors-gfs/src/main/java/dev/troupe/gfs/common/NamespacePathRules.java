package dev.troupe.gfs.common;

import java.util.Optional;

/** Checks and normalizes paths. */
public final class NamespacePathRules {

  /** Bytes of UTF-8 in a part of a path; what file systems usually take. */
  public static final int MAX_NAME_BYTES = 255;

  /** Bytes of UTF-8 in a whole path; likewise. */
  public static final int MAX_PATH_BYTES = 4096;

  private NamespacePathRules() {}

  /** A slash at the end, as shells add it behind folders, means nothing. */
  public static String normal(String path) {
    return path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }

  /** What is wrong with a normal path, for people; empty if it is good. */
  public static Optional<String> problem(String path) {
    if (!path.startsWith("/")) {
      return Optional.of("a path begins with /");
    }
    if (path.equals("/")) {
      return Optional.empty();
    }
    int bytes = utf8Length(path);
    if (bytes < 0) {
      return Optional.of("the path is not valid Unicode");
    }
    if (bytes > MAX_PATH_BYTES) {
      return Optional.of(
          "the path has " + bytes + " bytes, and " + MAX_PATH_BYTES + " are allowed");
    }
    for (String part : path.substring(1).split("/", -1)) {
      Optional<String> problem = problemOfPart(part);
      if (problem.isPresent()) {
        return problem;
      }
    }
    return Optional.empty();
  }

  private static Optional<String> problemOfPart(String part) {
    if (part.isEmpty()) {
      return Optional.of("the path has an empty part");
    }
    if (part.equals(".") || part.equals("..")) {
      return Optional.of("the path has the part " + part);
    }
    for (int at = 0; at < part.length(); at++) {
      if (Character.isISOControl(part.charAt(at))) {
        return Optional.of("the path has a control character");
      }
    }
    int bytes = utf8Length(part);
    return bytes > MAX_NAME_BYTES
        ? Optional.of(
            "a part of the path has " + bytes + " bytes, and " + MAX_NAME_BYTES + " are allowed")
        : Optional.empty();
  }

  /** Bytes of UTF-8; -1 if a surrogate stands alone, which UTF-8 cannot express. */
  public static int utf8Length(String text) {
    int bytes = 0;
    for (int at = 0; at < text.length(); at++) {
      char c = text.charAt(at);
      if (c < 0x80) {
        bytes += 1;
      } else if (c < 0x800) {
        bytes += 2;
      } else if (!Character.isSurrogate(c)) {
        bytes += 3;
      } else if (at + 1 < text.length() && Character.isSurrogatePair(c, text.charAt(at + 1))) {
        bytes += 4;
        at++;
      } else {
        return -1;
      }
    }
    return bytes;
  }
}
