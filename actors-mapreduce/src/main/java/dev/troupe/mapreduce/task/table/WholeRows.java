package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.side.SideFiles;
import java.util.Map;
import java.util.Optional;

/**
 * Holds the rows of an upsert against the columns of its table. A key that JSON leaves out may mean
 * null or "as before", and the former would erase a value.
 */
public record WholeRows(Column table) {
  /** The name of the side file with the table's {@link ColumnLists#text}. */
  public static final String COLUMNS = "required-columns";

  /** Empty if the job takes any rows. */
  static Optional<WholeRows> of(Parameters parameters) {
    return parameters.asMap().containsKey(SideFiles.PREFIX + COLUMNS)
        ? Optional.of(new WholeRows(FoundColumns.read(parameters, COLUMNS).row()))
        : Optional.empty();
  }

  /** Throws a {@link BadValue} that names a column, or a field of a record, which the row lacks. */
  void check(AnyRow row) {
    check(table, row.toMap());
  }

  private static void check(Column record, Map<?, ?> fields) {
    for (Column column : record.children()) {
      try {
        Object value = fields.get(key(record, column, fields));
        if (column.kind() == Column.Kind.RECORD && parsed(value) instanceof Map<?, ?> inner) {
          check(column, inner);
        }
      } catch (BadValue e) {
        throw e.in(column.name());
      }
    }
  }

  private static Object key(Column record, Column column, Map<?, ?> fields) {
    if (fields.containsKey(column.name())) {
      return column.name();
    }
    for (Object key : fields.keySet()) {
      if (ChosenTypes.namesake(record, key.toString()).equals(Optional.of(column))) {
        return key;
      }
    }
    throw new BadValue(
        "a row lacks it, and an upsert replaces whole rows; give each row all columns of the table, with null for a missing value");
  }

  /** CSV has a record as JSON. */
  private static Object parsed(Object value) {
    return value instanceof String json && json.stripLeading().startsWith("{")
        ? JsonValue.parse(json).plain()
        : value;
  }
}
