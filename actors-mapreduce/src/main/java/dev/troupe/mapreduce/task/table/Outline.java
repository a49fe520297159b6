package dev.troupe.mapreduce.task.table;

import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/**
 * The columns of one file.
 *
 * @param columns those that it stores for all its rows, so without those of its folders
 * @param declared the same, with those that its writer has noted beside them: the columns of its
 *     folders, and those that have had no value yet
 */
@InternalApi
public record Outline(List<Column> columns, boolean hasRows, List<Column> declared) {
  public Outline(List<Column> columns, boolean hasRows) {
    this(columns, hasRows, columns);
  }
}
