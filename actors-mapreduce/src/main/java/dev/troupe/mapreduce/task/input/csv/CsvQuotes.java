package dev.troupe.mapreduce.task.input.csv;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads a row without quoting, and tells where that reading competes with RFC 4180's. */
final class CsvQuotes {
  static final String HOW_TO_SWITCH_OFF = "; -D csv.quote=none reads quotes as ordinary characters";

  private CsvQuotes() {}

  /** The fields of a line; it stops at one more than {@code max}. */
  static List<String> split(String line, char separator, int max) {
    List<String> fields = new ArrayList<>();
    int from = 0;
    for (int to = line.indexOf(separator);
        to >= 0 && fields.size() < max;
        to = line.indexOf(separator, from)) {
      fields.add(line.substring(from, to));
      from = to + 1;
    }
    fields.add(line.substring(from));
    return fields;
  }

  static boolean hasQuotedField(String row, char separator) {
    return row.startsWith("\"") || row.contains(separator + "\"");
  }

  /** Whether the first and the last line of a row would each be a row without quoting. */
  static boolean mayBeSeveralRows(String row, char separator, int width, boolean uneven) {
    List<String> lines = row.lines().toList();
    return lines.size() > 1
        && Stream.of(lines.get(0), lines.get(lines.size() - 1))
            .map(line -> split(line, separator, width).size())
            .allMatch(fields -> fields == width || (uneven && fields > 1));
  }
}
