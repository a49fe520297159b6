package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The columns that an output folder such as {@code /sales/day=2026-12-01} gives its files. pandas
 * refuses a table whose files have them too, and Spark and DuckDB believe the folder.
 */
public final class OutputFolderColumns {

  private record Given(int index, String name, Object value) {}

  private final String folder;
  private final List<Given> given = new ArrayList<>();

  /** For a file that would have these columns. It keeps at least one. */
  public OutputFolderColumns(JobSpec job, List<Column> columns) {
    folder = Convert.outputFolder(job);
    Map<String, String> values = FolderColumns.atEndOf(folder);
    for (int i = 0; i < columns.size() && given.size() < columns.size() - 1; i++) {
      Column column = columns.get(i);
      for (Map.Entry<String, String> value : values.entrySet()) {
        if (value.getKey().equalsIgnoreCase(column.name()) && !has(i)) {
          add(i, column, value.getValue());
        }
      }
    }
  }

  private void add(int index, Column column, String text) {
    try {
      Scalars scalars = new Scalars(new Parameters(Map.of()), Rows.Syntax.FOLDER);
      Object value = text == null ? null : scalars.convert(text, column.kind());
      given.add(new Given(index, column.name(), value));
    } catch (BadValue otherType) {
      // A folder such as day=20261201 could not give the column back.
    }
  }

  public boolean isEmpty() {
    return given.isEmpty();
  }

  public boolean has(int column) {
    return given.stream().anyMatch(one -> one.index() == column);
  }

  /** Throws a {@link BadValue} if the row has another value than the folder. */
  public void check(Object[] row) {
    for (Given one : given) {
      Object value = row[one.index()];
      boolean same =
          (value instanceof BigDecimal number && one.value() instanceof BigDecimal other)
              ? number.compareTo(other) == 0
              : Objects.deepEquals(value, one.value());
      if (!same) {
        throw BadValue.of(
                value,
                ("is not what the folder %s says, and readers believe the folder; -D %s=%s makes a"
                        + " folder for each value below an output of another name")
                    .formatted(folder, TableParameters.FOLDERS, one.name()))
            .in(one.name());
      }
    }
  }
}
