package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.task.table.Column.Kind;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Finds the values that put a column's type in doubt: one such as {@code n/a} that makes a string
 * of numbers or dates, and fractions so long that another day's may not fit a decimal.
 */
final class Outliers {

  private static final int LONGEST_SHOWN = 20;

  /** A number or date in a form that needs a parameter, or a code. */
  private static final Pattern DIGITS = Pattern.compile("[-+(]?\\d[\\d\\h.,/'-]*\\)?");

  /** As a printed double has them. */
  private static final int MANY_DIGITS = 15;

  private static final Pattern LONG_FRACTION = Pattern.compile("[.,]\\d{" + MANY_DIGITS + "}");

  private static final class Seen {
    boolean longFraction;
    long typed;
    long strings;
    String first;
    boolean onlyDigits = true;
  }

  private final Map<String, Seen> columns = new HashMap<>();

  /** Takes a row and the record that is its type. */
  void add(AnyRow row, Column type) {
    for (int i = 0; i < row.values().length; i++) {
      Kind kind = type.child(i).kind();
      if (row.values()[i] == null || kind == Kind.UNKNOWN) {
        continue;
      }
      Seen seen = columns.computeIfAbsent(type.child(i).name(), name -> new Seen());
      if (row.values()[i] instanceof String text && kind == Kind.STRING) {
        seen.first = seen.strings++ == 0 ? BadValue.shortened(text, LONGEST_SHOWN) : seen.first;
        seen.onlyDigits =
            seen.onlyDigits
                && row.sources().get(i).syntax.isCsv()
                && DIGITS.matcher(text).matches();
      } else {
        seen.typed++;
        seen.longFraction =
            seen.longFraction || (kind == Kind.DECIMAL && isLongFraction(row.values()[i]));
      }
    }
  }

  private static boolean isLongFraction(Object value) {
    return value instanceof String text
        ? text.length() > MANY_DIGITS && LONG_FRACTION.matcher(text).find()
        : value instanceof BigDecimal number && number.scale() >= MANY_DIGITS;
  }

  List<String> longFractions() {
    return columns.keySet().stream()
        .filter(name -> columns.get(name).longFraction)
        .sorted()
        .toList();
  }

  /** The first value of each column that makes it a string. */
  Map<String, String> found() {
    Map<String, String> found = new TreeMap<>();
    columns.forEach(
        (name, seen) -> {
          if (seen.strings > 0 && (seen.onlyDigits || seen.typed >= seen.strings)) {
            found.put(name, seen.first);
          }
        });
    return found;
  }
}
