package dev.troupe.mapreduce.task.table;

import java.util.List;

/**
 * The columns of one file.
 *
 * @param columns those that it stores for all its rows, so without those of its folders
 * @param declared those of its table: without an index of pandas that only numbers the rows, and
 *     with the noted columns of its folders and those that have had no value yet
 */
public record Outline(List<Column> columns, boolean hasRows, List<Column> declared) {
  public Outline(List<Column> columns, boolean hasRows) {
    this(columns, hasRows, columns);
  }

  /** The declared columns that a copy of the file has in any folder. */
  public List<Column> copied() {
    List<String> stored = ColumnNames.of(columns);
    return declared.stream()
        .filter(one -> stored.contains(one.name()) || one.kind() == Column.Kind.UNKNOWN)
        .toList();
  }
}
