package dev.troupe.mapreduce.task.input.csv;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the separator of a CSV file from its first row. */
final class CsvSeparator {

  private static final String USUAL = ",;\t|";

  /** Excel reads this in the first line. A spreadsheet may have saved it as a row. */
  private static final Pattern HINT = Pattern.compile("(?i)\"?sep=([^\"])\"?\\1*+\\s*+");

  /** How often the row has each usual separator outside quotes. */
  private final int[] counts = new int[USUAL.length()];

  private boolean quoted;
  private boolean mayQuote = true;

  /** What a line such as {@code sep=;} says. */
  static Optional<Character> hint(String line) {
    Matcher hint = HINT.matcher(line);
    return hint.matches() ? Optional.of(hint.group(1).charAt(0)) : Optional.empty();
  }

  /** Takes a line of the row; true if the row goes on in the next line. */
  boolean add(String line) {
    for (int i = 0; i < line.length(); i++) {
      char c = line.charAt(i);
      if (c == '"' && mayQuote) {
        quoted = !quoted;
      } else if (!quoted) {
        int usual = USUAL.indexOf(c);
        mayQuote = usual >= 0;
        if (usual >= 0) {
          counts[usual]++;
        }
      }
    }
    return quoted;
  }

  /**
   * The usual separator that the row has, or a comma if it has none.
   *
   * @param mostFrequent whether that one is meant if the row has several. This holds for a header,
   *     but a row of data may have more decimal commas than separators
   * @return nothing if the row leaves it open
   */
  Optional<Character> choose(boolean mostFrequent) {
    int best = 0;
    for (int i = 1; i < counts.length; i++) {
      best = counts[i] > counts[best] ? i : best;
    }
    for (int i = 0; i < counts.length; i++) {
      if (i != best && counts[i] > 0 && (counts[i] == counts[best] || !mostFrequent)) {
        return Optional.empty();
      }
    }
    return Optional.of(USUAL.charAt(best));
  }
}
