package dev.troupe.mapreduce.task.packing;

import dev.troupe.mapreduce.api.Parameters;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** The separator and decimal mark of CSV that a job writes. A file has them in its name. */
public record CsvForm(String separator, boolean decimalComma) {
  public static final String SEPARATOR = "output.separator";
  public static final String DECIMAL = "output.decimal";

  /** Matches what {@link #inName} gives, with a group for each of its two optional parts. */
  public static final String IN_NAME =
      "(?:\\.(semicolon|tab|bar|u\\p{XDigit}{4}))?(\\.decimal_comma)?";

  private static final Map<String, String> NAMED =
      Map.of("semicolon", ";", "tab", "\t", "bar", "|");

  /** Throws an {@link IllegalArgumentException} for a wrong choice. */
  public static CsvForm of(Parameters parameters) {
    boolean comma = parameters.choice(DECIMAL, "point", "comma").equals("comma");
    String separator = parameters.get(SEPARATOR, comma ? ";" : ",");
    if (List.of("tab", "\\t").contains(separator)) {
      return new CsvForm("\t", comma);
    } else if (separator.length() != 1 || "\"\r\n ".contains(separator)) {
      throw new IllegalArgumentException(
          "%s must be tab, or one character that is no quote, space or line end, not '%s'"
              .formatted(SEPARATOR, separator));
    }
    return new CsvForm(separator, comma);
  }

  /** The separator that the first group of {@link #IN_NAME} stands for. */
  public static String separatorNamed(String name) {
    return NAMED.containsKey(name)
        ? NAMED.get(name)
        : Character.toString(HexFormat.fromHexDigits(name.substring(1)));
  }

  /** What stands before {@code .csv}; nothing for a comma and a decimal point. */
  String inName() {
    String name =
        NAMED.keySet().stream()
            .filter(known -> NAMED.get(known).equals(separator))
            .findAny()
            .orElse("u" + HexFormat.of().toHexDigits(separator.charAt(0)));
    return (separator.equals(",") ? "" : "." + name) + (decimalComma ? ".decimal_comma" : "");
  }
}
