package dev.troupe.mapreduce.task.logged;

import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The log's word on one data file.
 *
 * @param table the table's folder
 * @param columns the table's, of which the file may lack some
 * @param partition plain values that all rows have, by their columns; null for a missing one
 */
public record LoggedFile(
    String table,
    List<Column> columns,
    Map<String, Object> partition,
    ColumnMapping mapping,
    Optional<DeletionVector> deleted) {

  LoggedFile with(DeletionVector loaded) {
    return new LoggedFile(table, columns, partition, mapping, Optional.of(loaded));
  }

  /** Whether it has a mapping or deleted rows. */
  boolean isExtended() {
    return !mapping.isNone() || deleted.isPresent();
  }

  /** Stands for the file's path where folders give columns: only those above the table do. */
  public String pathForFolders() {
    return table + "/";
  }
}
