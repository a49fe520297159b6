package dev.troupe.mapreduce.streaming;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Splits a command as Hadoop Streaming does. No shell takes part: spaces separate words, a quoted
 * part is always a word of its own, a backslash is an ordinary character, and no word is empty.
 */
final class CommandWords {
  private static final Pattern WORD = Pattern.compile("'([^']*)'?|\"([^\"]*)\"?|([^ '\"]+)");

  private CommandWords() {}

  static List<String> of(String command) {
    return WORD.matcher(command)
        .results()
        .map(word -> word.group(word.group(1) != null ? 1 : word.group(2) != null ? 2 : 3))
        .filter(word -> !word.isEmpty())
        .toList();
  }
}
