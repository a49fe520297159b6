package dev.troupe.mapreduce.task.files;

import dev.troupe.mapreduce.api.InvalidJobException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The syntax of patterns, as shells have it: {@code *}, {@code ?}, {@code [abc]}, {@code {a,b}}.
 */
public final class PathPattern {

  private static final Pattern WILDCARD = Pattern.compile("[*?\\[]");
  private static final int MAX_ALTERNATIVES = 10_000;

  private PathPattern() {}

  /** Whether a text may stand for something other than itself. */
  public static boolean isPattern(String text) {
    return hasWildcard(text) || !firstChoice(text).isEmpty();
  }

  static boolean hasWildcard(String text) {
    return WILDCARD.matcher(text).find();
  }

  /** What the braces stand for, in their order. They may be nested, and contain slashes. */
  static List<String> alternatives(String pattern) {
    List<String> done = new ArrayList<>();
    Deque<String> open = new ArrayDeque<>(List.of(pattern));
    while (!open.isEmpty()) {
      String text = open.pop();
      List<Integer> marks = firstChoice(text);
      if (marks.isEmpty()) {
        done.add(text);
      }
      for (int i = marks.size() - 1; i > 0; i--) {
        open.push(
            text.substring(0, marks.get(0))
                + text.substring(marks.get(i - 1) + 1, marks.get(i))
                + text.substring(marks.get(marks.size() - 1) + 1));
      }
      if (done.size() + open.size() > MAX_ALTERNATIVES) {
        throw new InvalidJobException(
            "a pattern's braces stand for at most %s paths".formatted(MAX_ALTERNATIVES));
      }
    }
    return done;
  }

  /**
   * Where the first pair of braces with a comma opens, has its commas, and closes; empty if there
   * is none. Other braces stand for themselves.
   */
  private static List<Integer> firstChoice(String text) {
    Deque<List<Integer>> open = new ArrayDeque<>();
    List<Integer> first = List.of();
    for (int i = 0; i < text.length(); i = Math.max(i, endOfSet(text, i)) + 1) {
      char c = text.charAt(i);
      if (c == '{') {
        open.push(new ArrayList<>(List.of(i)));
      } else if (c == ',' && !open.isEmpty()) {
        open.peek().add(i);
      } else if (c == '}' && !open.isEmpty()) {
        List<Integer> marks = open.pop();
        marks.add(i);
        if (marks.size() > 2 && (first.isEmpty() || marks.get(0) < first.get(0))) {
          first = marks;
        }
      }
    }
    return first;
  }

  /** Where a set of characters that opens here closes; -1 if none does. */
  private static int endOfSet(String text, int at) {
    return text.charAt(at) == '[' ? text.indexOf(']', at + 2) : -1;
  }

  /** The regular expression for the wildcards in one name; a set such as [z-a] makes it throw. */
  public static Pattern regex(String name) {
    StringBuilder regex = new StringBuilder();
    for (int i = 0; i < name.length(); ) {
      int c = name.codePointAt(i);
      int end = endOfSet(name, i);
      if (end > 0) {
        String inside = name.substring(i + 1, end).replace("\\", "\\\\").replace("[", "\\[");
        regex.append('[').append(inside.replace("&&", "&\\&").replaceFirst("^!", "^")).append(']');
      } else if (c == '*') {
        regex.append(".*");
      } else if (c == '?') {
        regex.append('.');
      } else {
        regex.append(Pattern.quote(Character.toString(c)));
      }
      i = end > 0 ? end + 1 : i + Character.charCount(c);
    }
    return Pattern.compile(regex.toString(), Pattern.DOTALL);
  }
}
