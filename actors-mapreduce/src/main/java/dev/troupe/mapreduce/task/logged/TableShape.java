package dev.troupe.mapreduce.task.logged;

import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnLists;
import java.util.List;
import java.util.stream.Stream;

/**
 * The columns of a table with a log.
 *
 * @param columns all of them, with those of {@code partitionedBy}
 */
public record TableShape(List<Column> columns, List<String> partitionedBy) {

  /** The columns as JSON, and then each partition's name. */
  public List<String> toTexts() {
    return Stream.concat(Stream.of(ColumnLists.text(columns)), partitionedBy.stream()).toList();
  }

  public static TableShape parse(List<String> texts) {
    return new TableShape(ColumnLists.parse(texts.get(0)), texts.subList(1, texts.size()));
  }
}
