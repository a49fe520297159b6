package dev.troupe.app;

import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rows in columns, for a terminal. */
public final class TextTable {
  private static final Pattern HIDDEN =
      Pattern.compile("[\\p{Cc}\\p{Cs}\\u2028-\\u202e\\u2066-\\u2069]");
  private static final Pattern LONE_SURROGATE = Pattern.compile("\\p{Cs}");

  /** A longer cell shifts the rest of its own row, rather than widening all rows. */
  private static final int WIDEST = 120;

  private TextTable() {}

  /** One line for each row; the first has the most cells. */
  public static String of(List<List<String>> rows) {
    List<List<String>> shown =
        rows.stream().map(row -> row.stream().map(TextTable::visible).toList()).toList();
    int[] widths = new int[rows.get(0).size()];
    for (List<String> row : shown) {
      for (int i = 0; i < row.size(); i++) {
        widths[i] = Math.max(widths[i], Math.min(WIDEST, row.get(i).length()));
      }
    }
    StringBuilder text = new StringBuilder();
    for (List<String> row : shown) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < row.size(); i++) {
        line.append(row.get(i))
            .append(" ".repeat(Math.max(0, widths[i] - row.get(i).length()) + 2));
      }
      text.append(line.toString().stripTrailing()).append('\n');
    }
    return text.toString();
  }

  /** Spells out lone surrogates, as JSON does. A name has them for bytes that are not UTF-8. */
  public static String encodable(String text) {
    return LONE_SURROGATE
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(visible(found.group())));
  }

  /** Spells out the characters that would steer a terminal. */
  public static String visible(String text) {
    return HIDDEN
        .matcher(text)
        .replaceAll(
            found ->
                switch (found.group()) {
                  case "\n" -> "\\\\n";
                  case "\t" -> "\\\\t";
                  default -> "\\\\u" + HexFormat.of().toHexDigits(found.group().charAt(0));
                });
  }

  /** Formats a count with its noun, as in {@code 1 row} or {@code 1,200 rows}. */
  public static String count(long number, String thing) {
    return String.format(Locale.ROOT, "%,d %s%s", number, thing, number == 1 ? "" : "s");
  }
}
