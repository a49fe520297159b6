package dev.troupe.zookeeper.protocol;

import java.nio.charset.StandardCharsets;

/** Paths of znodes, by the rules of ZooKeeper's clients. */
public final class Paths {
  public static final String ROOT = "/";
  public static final String SYSTEM = "/zookeeper";
  public static final String QUOTA = SYSTEM + "/quota";
  public static final String CONFIG = SYSTEM + "/config";

  /** The tree is walked by recursion, and each write copies the way from the root. */
  public static final int MAX_DEPTH = 500;

  private Paths() {}

  public static void check(String path) throws Refusal {
    Refusal.unless(isValid(path), ErrorCode.BAD_ARGUMENTS);
  }

  public static boolean isValid(String path) {
    if (!path.startsWith(ROOT)) {
      return false;
    }
    int depth = 0;
    int start = 1;
    for (int at = 1; at <= path.length(); at++) {
      if (at == path.length() || path.charAt(at) == '/') {
        if (isEmptyOrDots(path, start, at) || ++depth > MAX_DEPTH) {
          return path.length() == 1;
        }
        start = at + 1;
      } else if (isForbidden(path.charAt(at))) {
        return false;
      }
    }
    return true;
  }

  private static boolean isEmptyOrDots(String path, int start, int end) {
    return end - start <= 2 && path.regionMatches(start, "..", 0, end - start);
  }

  /** Control characters, surrogates, private use, and the mark of bytes that were no UTF-8. */
  private static boolean isForbidden(char c) {
    return c < 0x20 || (c >= 0x7f && c <= 0x9f) || (c >= 0xd800 && c <= 0xf8ff) || c >= 0xfff0;
  }

  public static boolean isRoot(String path) {
    return path.length() == 1;
  }

  /** Whether no client may delete it. */
  public static boolean isFixed(String path) {
    return isRoot(path) || path.equals(SYSTEM) || path.equals(QUOTA) || path.equals(CONFIG);
  }

  public static String parent(String path) {
    return path.substring(0, Math.max(1, path.lastIndexOf('/')));
  }

  public static String name(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  public static String child(String parent, String name) {
    return isRoot(parent) ? parent + name : parent + '/' + name;
  }

  /** A string's length on the wire. */
  public static int wireBytes(String text) {
    return Integer.BYTES + text.getBytes(StandardCharsets.UTF_8).length;
  }
}
