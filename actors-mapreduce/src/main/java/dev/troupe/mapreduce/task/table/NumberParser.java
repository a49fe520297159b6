package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.Parameters;
import java.math.BigDecimal;
import java.util.regex.Pattern;

/** Reads numbers from text, and refuses those that countries read differently. */
public final class NumberParser {
  public static final String MARK = "input.decimal";

  static final String ADVICE =
      "-D input.decimal=comma reads 1.234,5, and -D input.decimal=point reads 1,234.5";
  private static final int LONGEST = 1_000;
  private static final Pattern PLAIN =
      Pattern.compile("[-+]?(\\d++\\.?\\d*+|\\.\\d++)([eE][-+]?\\d{1,3})?");
  private static final Pattern THOUSANDS_OR_FRACTION =
      Pattern.compile("[-+]?[1-9]\\d{0,2}\\.\\d{3}");
  private static final Pattern NOT_FINITE = Pattern.compile("(?i)[-+]?(nan|inf|infinity)");

  /** Both are null unless the job names its decimal mark. */
  private final Pattern separator;

  private final Pattern grouped;

  /** The file may be from a country that writes a thousand as 1.000. */
  private final boolean doubtsPoint;

  private final boolean csv;
  private final boolean comma;

  NumberParser(Parameters parameters, Rows.Syntax syntax) {
    doubtsPoint = syntax == Rows.Syntax.CSV_WITHOUT_COMMAS;
    csv = syntax.isCsv();
    comma = parameters.choice(MARK, "point", "comma").equals("comma");
    boolean named = parameters.asMap().containsKey(MARK);
    separator = named ? Pattern.compile("[" + (comma ? '.' : ',') + "\\h'’]") : null;
    grouped =
        named
            ? Pattern.compile(
                "[-+]?(\\d*|[1-9]\\d{0,2}(%1$s\\d{2,3})*%1$s\\d{3})([%2$s]\\d*)?([eE].*)?"
                    .formatted(separator, comma ? ',' : '.'))
            : null;
  }

  PlainForms plainForms(boolean hasTimes) {
    return new PlainForms(comma ? ',' : '.', doubtsPoint && grouped == null, hasTimes);
  }

  /** The number as Java writes it; null if the text is none, or is ambiguous. */
  String normalized(String text, boolean whole) {
    if (text.length() > LONGEST) {
      return null;
    }
    String number = text.replace('\u2212', '-');
    if (grouped != null) {
      number =
          grouped.matcher(number).matches()
              ? separator.matcher(number).replaceAll("").replace(',', '.')
              : "";
    } else if ((whole || doubtsPoint) && THOUSANDS_OR_FRACTION.matcher(number).matches()) {
      return null;
    }
    return PLAIN.matcher(number).matches() ? number : null;
  }

  /** A {@code BigDecimal}, or a {@code Double} where only that has the value. */
  Number parse(String text, boolean whole) {
    String number = normalized(text, whole);
    if (number != null) {
      return number.equals("-0.0") ? Double.valueOf(number) : new BigDecimal(number);
    } else if (NOT_FINITE.matcher(text).matches()) {
      return Double.valueOf(
          text.replaceFirst("(?i)inf.*", "Infinity").replaceFirst("(?i)nan", "NaN"));
    } else if (text.matches("[-+\u2212]?[\\d.,\\h'’]++([eE][-+]?\\d+)?")) {
      throw BadValue.of(
          text, (grouped == null ? "is ambiguous; " : "does not fit " + MARK + "; ") + ADVICE);
    }
    throw BadValue.of(
        text,
        csv
            ? "is no number; if it marks a missing value in CSV, say so with -D csv.null=..."
            : "is no number; declare the column as String");
  }
}
