package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.batch.ColumnValues;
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

  /** Moves the rows that pass to the front, and returns their number. */
  int retain(ColumnValues own, int[] rows, int count) {
    Class<?> type =
        (column.result().isOptional() ? column.result().element() : column.result()).raw();
    if (own.hasNumbers()
        && type != BigDecimal.class
        && values instanceof ValueSet.Range range
        && Stream.of(range.least(), range.greatest())
            .allMatch(end -> end == null || type.isInstance(end))) {
      return retainBetween(range, own, rows, count);
    }
    int kept = 0;
    for (int i = 0; i < count; i++) {
      int row = rows[i];
      rows[kept] = row;
      kept += own.isPresent(row) && values.contains(own.present(row)) ? 1 : 0;
    }
    return kept;
  }

  private static int retainBetween(ValueSet.Range range, ColumnValues own, int[] rows, int count) {

    long least = range.least() == null ? Long.MIN_VALUE : rank((Number) range.least());
    long greatest = range.greatest() == null ? Long.MAX_VALUE : rank((Number) range.greatest());
    boolean withLeast = range.withLeast() || range.least() == null;
    boolean withGreatest = range.withGreatest() || range.greatest() == null;
    int kept = 0;
    for (int i = 0; i < count; i++) {
      int row = rows[i];
      long rank = own.isPresent(row) ? own.rank(row) : 0;
      rows[kept] = row;
      boolean above = withLeast ? rank >= least : rank > least;
      boolean below = withGreatest ? rank <= greatest : rank < greatest;
      kept += (above ? 1 : 0) & (below ? 1 : 0) & (own.isPresent(row) ? 1 : 0);
    }
    return kept;
  }

  private static long rank(Number end) {
    return end instanceof Double wide ? ColumnValues.rankOf(wide) : end.longValue();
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
