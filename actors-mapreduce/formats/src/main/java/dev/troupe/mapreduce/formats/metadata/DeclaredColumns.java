package dev.troupe.mapreduce.formats.metadata;

import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnLists;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Troupe's note of a file's whole row. Parquet has no place for the type of a column that stands in
 * a folder's name, or for a column that has no type yet.
 */
public final class DeclaredColumns {
  public static final String KEY = "troupe.columns";

  private DeclaredColumns() {}

  /** Empty if the stored columns say it all. */
  public static Optional<String> note(List<Column> stored, List<Column> declared) {
    return stored.size() == declared.size()
            && declared.stream().noneMatch(one -> one.isUntyped() || one.hasPlaceholder())
        ? Optional.empty()
        : Optional.of(ColumnLists.text(declared));
  }

  /** The file's own schema knows best how a column is stored. */
  static List<Column> of(String note, List<Column> stored) {
    Map<String, Column> own = new HashMap<>();
    stored.forEach(column -> own.put(column.name(), column));
    return ColumnLists.parse(note).stream()
        .map(noted -> withPlaceholders(own.getOrDefault(noted.name(), noted), noted))
        .toList();
  }

  private static Column withPlaceholders(Column stored, Column noted) {
    if (noted.isUntyped()) {
      return noted.with(stored.name(), true);
    }
    return !noted.hasPlaceholder()
        ? stored
        : Column.of(
            stored.name(),
            stored.kind(),
            IntStream.range(0, stored.children().size())
                .mapToObj(i -> withPlaceholders(stored.child(i), noted.child(i)))
                .toList());
  }
}
