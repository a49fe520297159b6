package dev.troupe.craq.memcached;

import java.util.ArrayList;
import java.util.List;

/** The words of a line, one at a time, so that a long retrieval takes no more than its line. */
final class Words {
  private final String line;
  private int at;

  Words(String line) {
    this.line = line;
  }

  int length() {
    return line.length();
  }

  boolean hasNext() {
    while (at < line.length() && line.charAt(at) == ' ') {
      at++;
    }
    return at < line.length();
  }

  /** Empty at the end. */
  String next() {
    if (!hasNext()) {
      return "";
    }
    int start = at;
    int blank = line.indexOf(' ', start);
    at = blank < 0 ? line.length() : blank;
    return line.substring(start, at);
  }

  List<String> rest() {
    List<String> words = new ArrayList<>();
    while (hasNext()) {
      words.add(next());
    }
    return words;
  }

  int longestOfRest() {
    int longest = 0;
    int length = 0;
    for (int i = at; i < line.length(); i++) {
      length = line.charAt(i) == ' ' ? 0 : length + 1;
      longest = Math.max(longest, length);
    }
    return longest;
  }
}
