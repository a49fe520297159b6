package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.batch.ColumnValues;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.Codec;
import java.util.List;
import java.util.function.Function;

/**
 * Rows of a batch that have not become records.
 *
 * @param components the values of all, in their order
 * @param values gives those of a function that is known to be a column
 * @param rows the first {@code count} are the rows' numbers among those values, in ascending order
 */
@SuppressWarnings("ArrayRecordComponent") // It is never compared.
public record Columns(
    List<ColumnValues> components,
    Function<UserFunction, ColumnValues> values,
    int[] rows,
    int count) {

  public ColumnValues of(UserFunction column) {
    return values.apply(column);
  }

  /** Writes a row as a record whose components have these codecs. */
  void write(int row, List<Codec<Object>> parts, ByteSink out) {
    for (int i = 0; i < parts.size(); i++) {
      ColumnValues own = components.get(i);
      if (!own.writeIfWhole(row, out)) {
        parts.get(i).writePart(own.component(row), out);
      }
    }
  }
}
