package dev.troupe.mapreduce.api;

import java.util.List;

/**
 * A row of {@link InputKind#CSV}.
 *
 * @param names of the columns, from the file's header; none if it has no header
 * @param fields without their quotes
 * @param text the row as it is in the file, without its last line end
 */
public record CsvRow(List<String> names, List<String> fields, String text) {

  public CsvRow {
    names = List.copyOf(names);
    fields = List.copyOf(fields);
  }

  /** The field of this column, counted from 0. */
  public String get(int column) {
    return fields.get(column);
  }

  /**
   * The field of the column with this name. Case matters only where it tells two columns apart.
   *
   * @throws IllegalArgumentException unless just one column has the name
   */
  public String get(String name) {
    int column = find(name, false);
    if (column < 0) {
      column = find(name, true);
    }
    if (column < 0) {
      throw new IllegalArgumentException(
          "there is no column '%s'; %s"
              .formatted(name, names.isEmpty() ? "the file has no header" : "there are " + names));
    }
    return fields.get(column);
  }

  private int find(String name, boolean ignoreCase) {
    int found = -1;
    for (int i = 0; i < names.size(); i++) {
      if (ignoreCase ? name.equalsIgnoreCase(names.get(i)) : name.equals(names.get(i))) {
        if (found >= 0) {
          throw new IllegalArgumentException(
              "the columns %s and %s are both named '%s'; get them by number"
                  .formatted(found, i, name));
        }
        found = i;
      }
    }
    return found;
  }

  @Override
  public String toString() {
    return text;
  }
}
