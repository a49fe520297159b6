package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.task.table.Column.Kind;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds the value that makes a string of a column of numbers or dates, such as {@code n/a}. */
final class OddValues {

  private static final int LONGEST_SHOWN = 20;

  /** A number or date in a form that needs a parameter, or a code. */
  private static final Pattern DIGITS = Pattern.compile("[-+(]?\\d[\\d\\h.,/'-]*\\)?");

  private static final class Seen {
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
      }
    }
  }

  /** The first such value of each column. */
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
