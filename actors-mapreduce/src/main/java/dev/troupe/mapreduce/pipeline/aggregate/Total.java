package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.operator.Columns;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.batch.ColumnValues;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import java.math.BigDecimal;
import java.util.function.Function;
import java.util.function.Predicate;

/** The sum or the mean of numbers. */
public final class Total extends Aggregator {
  private static final long serialVersionUID = 1;

  private final UserFunction value;
  private final boolean mean;

  private Total(UserFunction value, boolean mean) {
    if (!ExactSums.adds(value.result().raw())) {
      throw value
          .site()
          .mistake("only int, long, float, double and BigDecimal are added, not " + value.result());
    }
    this.value = value;
    this.mean = mean;
  }

  /** The sum, in the type of its terms. */
  public static Aggregator sum(UserFunction value) {
    return new Total(value, false);
  }

  /** The mean, as a double. */
  public static Aggregator mean(UserFunction value) {
    return new Total(value, true);
  }

  @Override
  RowType result() {
    return mean ? RowType.of(Double.class) : value.result();
  }

  @Override
  States open(RowType rows, Scope scope) {
    return new Terms(scope);
  }

  private final class Terms implements States {
    private final Function<Object, Object> code = value.as();
    private final ExactSums sums;

    /** Null for a sum. */
    private final Count.Counts counts;

    Terms(Scope scope) {
      sums = ExactSums.of(value.result().raw(), scope);
      counts = mean ? new Count.Counts(scope.cells()) : null;
    }

    @Override
    public void add(int group, Object row) {
      sums.add(group, value.nonNull(code.apply(row)));
      if (mean) {
        counts.add(group, row);
      }
    }

    @Override
    public boolean takesColumns(Predicate<UserFunction> isColumn) {
      return isColumn.test(value);
    }

    @Override
    public void addAll(int[] groups, Columns batch) {
      ColumnValues terms = batch.of(value);
      int[] rows = batch.rows();
      if (terms.hasNumbers()) {
        sums.addAll(groups, terms, rows, batch.count());
      } else {
        for (int i = 0; i < batch.count(); i++) {
          sums.add(groups[rows[i]], terms.present(rows[i]));
        }
      }
      if (mean) {
        counts.addAll(groups, batch);
      }
    }

    @Override
    public void write(int group, Layout layout, ByteSink out) {
      sums.write(group, layout, out);
      if (mean) {
        counts.write(group, layout, out);
      }
    }

    @Override
    public void merge(int group, Layout layout, ByteSource in) {
      sums.merge(group, layout, in);
      if (mean) {
        counts.merge(group, layout, in);
      }
    }

    @Override
    public Object result(int group) {
      if (!mean) {
        return sum(group);
      } else if (counts.of(group) == 0) {
        throw value.site().mistake("an empty table has no mean; ifAny(...) gives an Optional");
      }
      return sums.mean(group, counts.of(group));
    }

    private Object sum(int group) {
      Class<?> type = value.result().raw();
      if (type == Double.class) {
        return sums.rounded(group);
      } else if (type == Float.class) {
        return (float) sums.rounded(group);
      }
      BigDecimal sum = sums.exact(group);
      if (type == BigDecimal.class) {
        return sum;
      }
      try {
        return type == Long.class ? (Object) sum.longValueExact() : (Object) sum.intValueExact();
      } catch (ArithmeticException e) {
        String remedy = type == Long.class ? "a long; add BigDecimals" : "an int; cast to long";
        throw value.site().mistake("the sum " + sum + " does not fit " + remedy, e);
      }
    }
  }
}
