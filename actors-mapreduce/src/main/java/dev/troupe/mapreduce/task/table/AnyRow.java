package dev.troupe.mapreduce.task.table;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A row with all its columns, for code that declares no record.
 *
 * @param sources for each column, how its values are read
 */
public record AnyRow(List<Column> columns, List<Scalars> sources, Object[] values) {

  public Map<String, Object> toMap() {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (int i = 0; i < values.length; i++) {
      Object value = "".equals(values[i]) && isOfCsv(i) ? null : values[i];
      fields.put(columns.get(i).name(), value == Rows.Quoted.EMPTY ? "" : value);
    }
    return fields;
  }

  /** Whether this is a line of CSV that has only separators. */
  boolean isEmptyCsv() {
    boolean isCsv = false;
    for (int i = 0; i < values.length; i++) {
      if (isOfCsv(i)) {
        if (values[i] != null && values[i] != Rows.Quoted.EMPTY && !"".equals(values[i])) {
          return false;
        }
        isCsv = true;
      }
    }
    return isCsv;
  }

  private boolean isOfCsv(int column) {
    return sources.get(column).syntax.isCsv() && sources.get(column).syntax != Rows.Syntax.FOLDER;
  }

  /** A record of the declared types, and of the values' own where the file declares none. */
  public Column type() {
    List<Column> types = new ArrayList<>(columns);
    for (int i = 0; i < values.length; i++) {
      if (columns.get(i).kind() == Column.Kind.UNKNOWN) {
        types.set(i, TypeInference.of(columns.get(i).name(), values[i], sources.get(i)));
      }
    }
    return Column.row(types);
  }
}
