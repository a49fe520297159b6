package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.filter.RowFilter;
import dev.troupe.mapreduce.task.table.RecordColumns;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** A declared filter. It tests each row, whether or not the reader has skipped some. */
public record Where(UserFunction column, ValueSet values) implements Step {

  /** Throws the user's mistake unless the condition's values are exactly values of the column. */
  public static Where of(UserFunction column, ValueSet values) {
    boolean checked = column.result().isOptional(); // the compiler checks the type within
    return new Where(column, values.map(value -> checked ? value : asValueOf(column, value)));
  }

  /** Java takes any two types for their common supertype, so {@code is(2)} compiles for a long. */
  private static Object asValueOf(UserFunction column, Object value) {
    Class<?> type = column.result().raw();
    if (type == value.getClass() || (type.isEnum() && type.isInstance(value))) {
      return value;
    } else if (value instanceof Integer whole) {
      if (type == Long.class) {
        return whole.longValue();
      } else if (type == Double.class) {
        return whole.doubleValue();
      } else if (type == BigDecimal.class) {
        return BigDecimal.valueOf(whole.longValue());
      }
    }
    throw column
        .site()
        .mistake(
            "the condition has the %s %s, but the column is %s; write the value in the column's type"
                .formatted(
                    value.getClass().getSimpleName(),
                    value,
                    column.result().hasCodec()
                        ? "of the type " + column.result()
                        : "of another type"));
  }

  @Override
  public Consumer<Object> before(Consumer<Object> next, Task task) {
    Function<Object, Object> code = column.as();
    boolean optional = column.result().isOptional();
    return row -> {
      Object value;
      try {
        value = column.nonNull(code.apply(row));
      } catch (RuntimeException e) {
        throw Site.blame(column.site(), e);
      }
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
