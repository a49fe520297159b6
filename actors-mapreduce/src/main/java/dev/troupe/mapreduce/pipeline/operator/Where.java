package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.filter.RowFilter;
import dev.troupe.mapreduce.task.table.RecordColumns;
import java.lang.reflect.RecordComponent;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/** A declared filter. It tests each row, whether or not the reader has skipped some. */
@InternalApi
public record Where(UserFunction column, ValueSet values) implements Step {

  @Override
  public Consumer<Object> before(Consumer<Object> next, Task task) {
    Function<Object, Object> code = column.as();
    boolean optional = column.result().isOptional();
    return row -> {
      Object value = column.nonNull(code.apply(row));
      if (optional) {
        value = ((Optional<?>) value).orElse(null);
      }
      if (value != null && values.contains(value)) {
        next.accept(row);
      }
    };
  }

  /** The filter as a reader of such records can apply it to stored values, if it can. */
  public Optional<RowFilter.Term> term(Class<?> record) {
    if (column.component() == null || !record.isRecord()) {
      return Optional.empty();
    }
    int index =
        Stream.of(record.getRecordComponents())
            .map(RecordComponent::getName)
            .toList()
            .indexOf(column.component());
    return index >= 0 && RowFilter.canDeclare(record, column.component())
        ? Optional.of(
            new RowFilter.Term(
                RecordColumns.of("row", record).child(index).name(), values.ranges()))
        : Optional.empty();
  }

  @Override
  public String describe() {
    return "where at " + column.site();
  }
}
