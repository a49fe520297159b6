package dev.troupe.aurora.postgres;

import java.util.List;
import java.util.StringJoiner;

/** Writes the lines of COPY TO, in text or CSV, as {@link CopyRows} reads them. */
final class CopyOut {
  private CopyOut() {}

  static String line(List<String> fields, CopyRows.Format format) {
    StringJoiner line = new StringJoiner(String.valueOf(format.delimiter()), "", "\n");
    for (String field : fields) {
      if (field == null) {
        line.add(format.nothing());
      } else {
        line.add(format.csv() ? csv(field, fields.size() == 1, format) : text(field, format));
      }
    }
    return line.toString();
  }

  private static String csv(String field, boolean alone, CopyRows.Format format) {
    boolean needsQuotes =
        field.equals(format.nothing())
            || (alone && field.equals("\\."))
            || field.chars().anyMatch(c -> c == format.delimiter() || "\"\r\n".indexOf(c) >= 0);
    return needsQuotes ? '"' + field.replace("\"", "\"\"") + '"' : field;
  }

  private static String text(String field, CopyRows.Format format) {
    StringBuilder out = new StringBuilder(field.length());
    for (int i = 0; i < field.length(); i++) {
      char c = field.charAt(i);
      int control = "\b\f\n\r\t\013".indexOf(c);
      if (control >= 0) {
        out.append('\\').append("bfnrtv".charAt(control));
      } else if (c == 0) {
        out.append("\\000");
      } else {
        out.append(c == '\\' || c == format.delimiter() ? "\\" : "").append(c);
      }
    }
    return out.toString();
  }
}
