package dev.troupe.app.ops;

import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.pekko.annotation.InternalApi;

/** Rows in columns, for a terminal. */
@InternalApi
public final class TextTable {
  private static final Pattern HIDDEN = Pattern.compile("[\\p{Cc}\\u2028-\\u202e\\u2066-\\u2069]");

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
}
