package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.operator.SortKey;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.function.Supplier;

/**
 * An exact percentile. The counts reach a reduce task before the sorted values do, so it knows
 * which two it needs, and holds no other.
 */
public final class Percentile extends Aggregator {
  private static final long serialVersionUID = 1;

  private final UserFunction value;
  private final boolean continuous;

  /** As the user has written it: in doubles, 0.07 of 100 values would be more than 7. */
  private final BigDecimal fraction;

  private Percentile(UserFunction value, double fraction, boolean continuous) {
    if (!(fraction >= 0 && fraction <= 1)) {
      throw value
          .site()
          .mistake("a percentile takes a fraction from 0 to 1, such as 0.95, not " + fraction);
    }
    value.result().checked(value.site(), "the values");
    this.value = value;
    this.fraction = BigDecimal.valueOf(fraction);
    this.continuous = continuous;
  }

  /** SQL's {@code percentile_cont}, as a double. */
  public static Aggregator continuous(UserFunction value, double fraction) {
    if (!ExactSums.adds(value.result().raw())) {
      throw value
          .site()
          .mistake(
              "only int, long, float, double and BigDecimal are interpolated, not %s; use discretePercentile"
                  .formatted(value.result()));
    }
    return new Percentile(value, fraction, true);
  }

  /** SQL's {@code percentile_disc}, which is one of the values. */
  public static Aggregator discrete(UserFunction value, double fraction) {
    return new Percentile(value, fraction, false);
  }

  @Override
  RowType result() {
    return continuous ? RowType.of(Double.class) : value.result();
  }

  @Override
  boolean needsSortedValues() {
    return true;
  }

  @Override
  States open(RowType rows, Scope scope) {
    return new Accumulators(scope, accumulators(scope));
  }

  private Supplier<Accumulator> accumulators(Scope scope) {
    SortedValues values = new SortedValues(value, SortKey.NONE, scope);
    return () -> {
      Neighbours state = new Neighbours(values);
      values.channel().deliverTo(state);
      return state;
    };
  }

  /** The percentile's place among so many sorted values, counted from 0. */
  private BigDecimal placeAmong(long count) {
    return continuous
        ? fraction.multiply(BigDecimal.valueOf(count - 1))
        : fraction
            .multiply(BigDecimal.valueOf(count))
            .setScale(0, RoundingMode.CEILING)
            .subtract(BigDecimal.ONE)
            .max(BigDecimal.ZERO);
  }

  /** It is rounded once, and cannot overflow on its way. */
  private static double between(Number low, Number high, BigDecimal weight) {
    if (!isFinite(low) || !isFinite(high)) {
      return low.doubleValue() + high.doubleValue(); // the infinite one, or NaN
    }
    return exact(low).add(exact(high).subtract(exact(low)).multiply(weight)).doubleValue();
  }

  private static boolean isFinite(Number number) {
    return number instanceof BigDecimal || Double.isFinite(number.doubleValue());
  }

  private static BigDecimal exact(Number number) {
    if (number instanceof BigDecimal decimal) {
      return decimal;
    }
    return number instanceof Long whole
        ? BigDecimal.valueOf(whole.longValue())
        : new BigDecimal(number.doubleValue());
  }

  /** Keeps the values on either side of the percentile's place. */
  private final class Neighbours implements Accumulator {
    private final SortedValues values;
    private long count;
    private long received;
    private long wanted;
    private Object low;
    private Object high;

    Neighbours(SortedValues values) {
      this.values = values;
    }

    @Override
    public void add(Object row) {
      values.channel().send(values.entryOf(row));
      count++;
    }

    @Override
    public void write(ByteSink out) {
      out.putLong(count);
    }

    @Override
    public void merge(ByteSource in) {
      count += in.nextLong();
    }

    @Override
    public void receive(ByteSource entry) {
      if (received == 0) {
        wanted = placeAmong(count).longValue();
      }
      if (received == wanted) {
        low = read(entry);
      } else if (received == wanted + 1) {
        high = read(entry);
      }
      received++;
    }

    private Object read(ByteSource entry) {
      SortedValues.readOrder(entry);
      return values.readValue(entry);
    }

    @Override
    public Object result() {
      if (count == 0) {
        throw value
            .site()
            .mistake("an empty table has no median or percentile; ifAny(...) gives an Optional");
      } else if (!continuous) {
        return low;
      }
      BigDecimal weight = placeAmong(count).subtract(BigDecimal.valueOf(wanted));
      return weight.signum() == 0
          ? ((Number) low).doubleValue()
          : between((Number) low, (Number) high, weight);
    }
  }
}
