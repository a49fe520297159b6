package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.function.Function;
import java.util.function.Supplier;

/** The sum or the mean of numbers. */
public final class Total extends Aggregator {
  private static final long serialVersionUID = 1;

  private final UserFunction value;
  private final boolean mean;

  private Total(UserFunction value, boolean mean) {
    if (ExactSum.of(value.result().raw()).isEmpty()) {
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
  Supplier<Accumulator> open(RowType rows, Scope scope) {
    Supplier<ExactSum> sums = ExactSum.of(value.result().raw()).orElseThrow();
    return () -> new Terms(value.as(), sums.get());
  }

  private Object sumOf(ExactSum sum) {
    Class<?> type = value.result().raw();
    if (type == Double.class) {
      return sum.rounded();
    } else if (type == Float.class) {
      return (float) sum.rounded();
    } else if (type == BigDecimal.class) {
      return sum.exact();
    }
    try {
      return type == Long.class
          ? (Object) sum.exact().longValueExact()
          : (Object) sum.exact().intValueExact();
    } catch (ArithmeticException e) {
      String remedy = type == Long.class ? "a long; add BigDecimals" : "an int; cast to long";
      throw value.site().mistake("the sum " + sum.exact() + " does not fit " + remedy, e);
    }
  }

  private double meanOf(ExactSum sum, long count) {
    if (count == 0) {
      throw value.site().mistake("an empty table has no mean; ifAny(...) gives an Optional");
    }
    return sum.infinite() != 0
        ? sum.infinite()
        : sum.exact().divide(BigDecimal.valueOf(count), MathContext.DECIMAL128).doubleValue();
  }

  private final class Terms implements Accumulator {
    private final Function<Object, Object> code;
    private final ExactSum sum;
    private long count;

    Terms(Function<Object, Object> code, ExactSum sum) {
      this.code = code;
      this.sum = sum;
    }

    @Override
    public void add(Object row) {
      sum.add(value.nonNull(code.apply(row)));
      count++;
    }

    @Override
    public void write(ByteSink out) {
      sum.write(out);
      if (mean) {
        out.putLong(count);
      }
    }

    @Override
    public void merge(ByteSource in) {
      sum.merge(in);
      count += mean ? in.nextLong() : 0;
    }

    @Override
    public Object result() {
      return mean ? (Object) meanOf(sum, count) : sumOf(sum);
    }
  }
}
