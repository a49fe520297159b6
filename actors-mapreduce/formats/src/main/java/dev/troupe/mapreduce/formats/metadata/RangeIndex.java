package dev.troupe.mapreduce.formats.metadata;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.task.table.BadValue;
import java.util.List;
import java.util.Optional;

/**
 * An index of pandas whose values have equal steps, and so are stored in no column.
 *
 * @param name of the column that pandas would have stored
 * @param named whether the user has named it
 */
public record RangeIndex(String name, boolean named, long start, long step, long length) {
  private static final String UNNAMED = "__index_level_0__";

  static Optional<RangeIndex> of(JsonValue note, List<String> columns) {
    JsonValue indexes = note.get("index_columns");
    if (indexes.isNull() || indexes.asList().size() != 1) {
      return Optional.empty();
    }
    JsonValue index = indexes.get(0);
    if (index.plain() instanceof String || !"range".equals(index.get("kind").plain())) {
      return Optional.empty();
    }
    boolean named = !index.get("name").isNull();
    String own = String.valueOf(index.get("name").plain());
    String name = named && !columns.contains(own) ? own : UNNAMED;
    long start = index.get("start").asLong();
    long step = index.get("step").asLong();
    long length = Math.max(0, -Math.floorDiv(start - index.get("stop").asLong(), step));
    return columns.contains(name)
        ? Optional.empty()
        : Optional.of(new RangeIndex(name, named, start, step, length));
  }

  /** Whether it only numbers the rows, as pandas does for any table without an index. */
  public boolean isDefault() {
    return !named && start == 0 && step == 1;
  }

  /** Whether a job that reads all columns of a file with so many rows gets it. */
  public boolean isData(long rows) {
    return named || (!isDefault() && length == rows);
  }

  /** The metadata stays as it is when a table is filtered, appended to or cut into files. */
  public BadValue misfit(long rows) {
    return new BadValue(
        ("pandas has noted this index as a range of %s values, but the file has %s rows;"
                + " write the table with index=True, which stores the values")
            .formatted(length, rows));
  }

  /** For a row's number in the file. */
  public long at(long row) {
    return start + row * step;
  }
}
