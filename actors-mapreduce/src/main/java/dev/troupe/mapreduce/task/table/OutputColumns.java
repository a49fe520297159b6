package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.generated.RecordCode;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.type.RecordAccess;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Makes a row of an emitted pair: the key's columns, and then the value's. A record has a column
 * for each component, {@code Nothing} has none, and any other type has one.
 */
public final class OutputColumns {
  /** The key's or the value's columns in a row. The access is null if it is one column. */
  private record Side(List<Column> columns, RecordAccess access, RecordCode.Lazy generated) {
    static Side of(String name, Type type) {
      if (type == Nothing.class) {
        return new Side(List.of(), null, null);
      }
      Column whole = RecordColumns.of(name, type);
      return whole.kind() != Kind.RECORD || whole.optional()
          ? new Side(List.of(whole), null, null)
          : new Side(
              whole.children(), RecordAccess.of(whole.declared()), RecordCode.of(whole.declared()));
    }

    void spread(Object whole, Object[] row, int from) {
      RecordCode code = generated == null ? null : generated.use(1);
      if (code != null) {
        try {
          code.spread(whole, row, from);
          return;
        } catch (Throwable e) {
          RecordCode.rethrowIfFatal(e);
        }
      }
      for (int i = 0; i < columns.size(); i++) {
        row[from + i] = access == null ? whole : access.get(whole, i);
      }
    }
  }

  private final List<Column> columns;

  /** Null if the key is a row already. */
  private final Side keys;

  private final Side values;
  private final int keyColumns;
  private final boolean[] isPlain;
  private final Object[] row;

  /** Throws an {@link InvalidJobException} if these types make no table. */
  public OutputColumns(JobSpec job, Type key, Type value) {
    keys = areFoundLater(job) ? null : Side.of("key", key);
    values = keys == null ? null : Side.of("value", value);
    keyColumns = keys == null ? 0 : keys.columns.size();
    columns =
        keys == null
            ? Convert.columns(new Parameters(job.parameters()))
            : Stream.concat(keys.columns.stream(), values.columns.stream()).toList();
    row = new Object[columns.size()];
    isPlain = new boolean[row.length];
    for (int i = 0; i < row.length; i++) {
      isPlain[i] = isPlain(columns.get(i));
    }
    check(TableParameters.folders(job));
  }

  /** Whether only the job's tasks know its columns. */
  public static boolean areFoundLater(JobSpec job) {
    return job.mapper().equals(Convert.Copy.class.getName())
        || job.mapper().equals(OneFile.class.getName());
  }

  private static boolean isPlain(Column column) {
    return !column.optional() && column.declared() == null && column.children().isEmpty();
  }

  private void check(List<String> folders) {
    List<String> names = ColumnNames.of(columns);
    if (Set.copyOf(names).size() < names.size()) {
      throw new InvalidJobException(
          "the output's key and value have a column of the same name: " + names);
    }
    List<String> scalars =
        ColumnNames.of(columns.stream().filter(column -> column.children().isEmpty()).toList());
    if (!scalars.containsAll(folders) || Set.copyOf(folders).size() < folders.size()) {
      throw new InvalidJobException(
          "%s takes some of the columns %s, not %s"
              .formatted(TableParameters.FOLDERS, scalars, folders));
    } else if (names.size() == folders.size()) {
      throw new InvalidJobException("the output's files would have no column");
    }
  }

  public List<Column> columns() {
    return columns;
  }

  /** The pair's plain values, in an array that is used again. */
  public Object[] row(Object key, Object value) {
    if (keys == null) {
      return (Object[]) key;
    }
    if (keyColumns > 0) {
      keys.spread(key, row, 0);
    }
    if (keyColumns < row.length) {
      values.spread(value, row, keyColumns);
    }
    for (int i = 0; i < row.length; i++) {
      if (!isPlain[i] || row[i] == null) {
        row[i] = plain(row[i], columns.get(i));
      }
    }
    return row;
  }

  private static Object plain(Object value, Column column) {
    if (value == null) {
      throw new BadValue("the value is null; make it an Optional if it may be missing")
          .in(column.name());
    } else if (value instanceof Optional<?> optional) {
      return optional.isEmpty() ? null : plain(optional.get(), column);
    }
    return switch (column.kind()) {
      case LIST ->
          ((List<?>) value).stream().map(element -> plain(element, column.child(0))).toList();
      case MAP -> plainMap((Map<?, ?>) value, column);
      case RECORD -> plainRecord(value, column);
      default -> value instanceof Enum<?> constant ? constant.name() : value;
    };
  }

  /** Sorted, because the order of {@code Map.of} differs between JVMs, and the output must not. */
  private static Object plainMap(Map<?, ?> entries, Column column) {
    Map<Object, Object> map = new TreeMap<>(Comparator.comparing(PlainText::of));
    entries.forEach(
        (key, value) -> map.put(plain(key, column.child(0)), plain(value, column.child(1))));
    return map;
  }

  private static Object plainRecord(Object record, Column column) {
    RecordAccess access = RecordAccess.of(column.declared());
    Map<String, Object> fields = new LinkedHashMap<>();
    for (Column field : column.children()) {
      fields.put(field.name(), plain(access.get(record, fields.size()), field));
    }
    return fields;
  }
}
