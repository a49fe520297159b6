package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.task.batch.ColumnValues;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.Codecs;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.LongStream;

/**
 * A sum for each group without rounding or overflow, which the order of its terms therefore cannot
 * change. It lies in two numbers, and in an object for whatever those cannot hold.
 */
abstract class ExactSums {
  /** A quotient of smaller whole numbers is never near the middle between two doubles. */
  private static final long EXACT = 1L << 50;

  private static final int REST_BYTES = 128;

  static final int DIGITS_OF_LONG = 18;

  final Scope scope;
  final Cells cells;
  final int first;
  final int second;

  private ExactSums(Scope scope) {
    this.scope = scope;
    cells = scope.cells();
    first = cells.addWords(2);
    second = first + 1;
  }

  /** Of a number with at most {@link #DIGITS_OF_LONG}. */
  static long digitsOf(BigDecimal number) {
    return number.scaleByPowerOfTen(number.scale()).longValue();
  }

  static boolean adds(Class<?> type) {
    return List.of(Long.class, Integer.class, Double.class, Float.class, BigDecimal.class)
        .contains(type);
  }

  /** The sums of a type that it {@link #adds}. */
  static ExactSums of(Class<?> type, Scope scope) {
    if (type == Long.class || type == Integer.class) {
      return new OfWholeNumbers(scope);
    }
    return type == BigDecimal.class ? new OfDecimals(scope) : new OfDoubles(scope);
  }

  abstract void add(int group, Object number);

  /** Adds these rows of a column that has numbers. */
  abstract void addAll(int[] groups, ColumnValues terms, int[] rows, int count);

  abstract void write(int group, States.Layout layout, ByteSink out);

  abstract void merge(int group, States.Layout layout, ByteSource in);

  /** The sum of the finite terms. */
  abstract BigDecimal exact(int group);

  /** The nearest double. */
  double rounded(int group) {
    return exact(group).doubleValue();
  }

  /** The sum divided by the count, to 34 digits and then to the nearest double. */
  double mean(int group, long count) {
    return exact(group).divide(BigDecimal.valueOf(count), MathContext.DECIMAL128).doubleValue();
  }

  /** Whether one division of doubles gives their {@link #mean}. */
  private static boolean dividesExactly(long sum, double divisor) {
    return -EXACT < sum && sum < EXACT && divisor < EXACT;
  }

  /** Adds in 128 bits. */
  private static final class OfWholeNumbers extends ExactSums {
    OfWholeNumbers(Scope scope) {
      super(scope);
    }

    @Override
    void add(int group, Object number) {
      long term = ((Number) number).longValue();
      add(group, term, term >> 63);
    }

    @Override
    void addAll(int[] groups, ColumnValues terms, int[] rows, int count) {
      for (int i = 0; i < count; i++) {
        long term = terms.number(rows[i]);
        add(groups[rows[i]], term, term >> 63);
      }
    }

    private void add(int group, long termLow, long termHigh) {
      long before = cells.get(group, first);
      long low = before + termLow;
      cells.set(group, first, low);
      long carry = ((before & termLow) | ((before | termLow) & ~low)) >>> 63;
      cells.add(group, second, termHigh + carry);
    }

    @Override
    void write(int group, States.Layout layout, ByteSink out) {
      layout.put(cells.get(group, first), out);
      layout.put(cells.get(group, second), out);
    }

    @Override
    void merge(int group, States.Layout layout, ByteSource in) {
      add(group, layout.next(in), layout.next(in));
    }

    private boolean fitsLong(int group) {
      return cells.get(group, second) == cells.get(group, first) >> 63;
    }

    @Override
    BigDecimal exact(int group) {
      long low = cells.get(group, first);
      return fitsLong(group)
          ? BigDecimal.valueOf(low)
          : new BigDecimal(
              new BigInteger(
                  ByteBuffer.allocate(16).putLong(cells.get(group, second)).putLong(low).array()));
    }

    @Override
    double mean(int group, long count) {
      long low = cells.get(group, first);
      return fitsLong(group) && dividesExactly(low, (double) count)
          ? (double) low / count
          : super.mean(group, count);
    }
  }

  /** Has the digits of a sum, and its scale, which is the greatest of 0 and its terms' scales. */
  private static final class OfDecimals extends ExactSums {

    private static final long[] POWERS =
        LongStream.iterate(1, power -> 10 * power).limit(DIGITS_OF_LONG + 1).toArray();

    private final Codec<BigDecimal> codec = Codecs.of(BigDecimal.class);
    private final int rest;

    OfDecimals(Scope scope) {
      super(scope);
      rest = cells.addObject();
    }

    @Override
    void add(int group, Object number) {
      BigDecimal term = (BigDecimal) number;
      if (term.precision() <= DIGITS_OF_LONG) {
        add(group, digitsOf(term), term.scale());
      } else {
        addToRest(group, term);
      }
    }

    @Override
    void addAll(int[] groups, ColumnValues terms, int[] rows, int count) {
      for (int i = 0; i < count; i++) {
        add(groups[rows[i]], terms.number(rows[i]), terms.scale());
      }
    }

    private void add(int group, long digits, int scale) {
      long before = cells.get(group, first);
      long sum = before + digits;
      if (scale == cells.get(group, second) && ((before ^ sum) & (digits ^ sum)) >= 0) {
        cells.set(group, first, sum);
      } else {
        addScaled(group, digits, scale);
      }
    }

    private void addScaled(int group, long digits, int scale) {
      long own = cells.get(group, second);
      long common = Math.max(own, scale);
      long before = cells.get(group, first);
      if (fits(before, common - own) && fits(digits, common - scale)) {
        cells.set(
            group,
            first,
            before * POWERS[(int) (common - own)] + digits * POWERS[(int) (common - scale)]);
        cells.set(group, second, common);
      } else {
        addToRest(
            group, BigDecimal.valueOf(before, (int) own).add(BigDecimal.valueOf(digits, scale)));
        cells.set(group, first, 0);
        cells.set(group, second, common);
      }
    }

    /** Whether it has at most 18 digits with so many further zeros. */
    private static boolean fits(long digits, long zeros) {
      return zeros <= DIGITS_OF_LONG
          && digits < POWERS[DIGITS_OF_LONG - (int) zeros]
          && digits > -POWERS[DIGITS_OF_LONG - (int) zeros];
    }

    private void addToRest(int group, BigDecimal term) {
      BigDecimal before = (BigDecimal) cells.object(group, rest);
      BigDecimal sum = before == null ? term : before.add(term);
      scope.charge(bytesOf(sum) - bytesOf(before));
      cells.setObject(group, rest, sum);
    }

    private static long bytesOf(BigDecimal number) {
      return number == null ? 0 : REST_BYTES + number.unscaledValue().bitLength() / Byte.SIZE;
    }

    @Override
    void write(int group, States.Layout layout, ByteSink out) {
      codec.writePart(exact(group), out);
    }

    @Override
    void merge(int group, States.Layout layout, ByteSource in) {
      add(group, codec.readPart(in));
    }

    @Override
    BigDecimal exact(int group) {
      BigDecimal sum = BigDecimal.valueOf(cells.get(group, first), (int) cells.get(group, second));
      BigDecimal more = (BigDecimal) cells.object(group, rest);
      return more == null ? sum : sum.add(more);
    }

    @Override
    double mean(int group, long count) {
      long digits = cells.get(group, first);
      long scale = cells.get(group, second);
      if (cells.object(group, rest) == null && scale <= DIGITS_OF_LONG) {
        double divisor = (double) count * POWERS[(int) scale];
        if (dividesExactly(digits, divisor)) {
          return digits / divisor;
        }
      }
      return super.mean(group, count);
    }
  }

  /** Has a sum, and the sum of its rounding errors. The errors of that go to the rest. */
  private static final class OfDoubles extends ExactSums {
    /** In place of the end of the parts, if nothing follows them. */
    private static final int ONLY_PARTS = 2;

    /** The correction of a quotient above this is as precise as a double can be. */
    private static final double MIN_QUOTIENT = 0x1p-800;

    /** Far more than the error of that correction. */
    private static final double DOUBT = 0x1p-30;

    private final Codec<BigDecimal> codec = Codecs.of(BigDecimal.class);
    private final int rest;

    OfDoubles(Scope scope) {
      super(scope);
      rest = cells.addObject();
    }

    private double part(int group, int word) {
      return Double.longBitsToDouble(cells.get(group, word));
    }

    @Override
    void add(int group, Object number) {
      add(group, ((Number) number).doubleValue());
    }

    @Override
    void addAll(int[] groups, ColumnValues terms, int[] rows, int count) {
      for (int i = 0; i < count; i++) {
        add(groups[rows[i]], Double.longBitsToDouble(terms.number(rows[i])));
      }
    }

    private void add(int group, double term) {
      double left =
          Math.abs(term) < Expansion.HUGE ? addTo(group, second, addTo(group, first, term)) : term;
      if (left != 0) {
        restOf(group).add(left, scope);
      }
    }

    /** Returns the rounding error. */
    private double addTo(int group, int word, double term) {
      double before = part(group, word);
      double sum = before + term;
      cells.set(group, word, Double.doubleToRawLongBits(sum));
      return Expansion.error(before, term, sum);
    }

    private Expansion restOf(int group) {
      if (cells.object(group, rest) == null) {
        cells.setObject(group, rest, new Expansion());
        scope.charge(REST_BYTES);
      }
      return (Expansion) cells.object(group, rest);
    }

    @Override
    void write(int group, States.Layout layout, ByteSink out) {
      Expansion more = (Expansion) cells.object(group, rest);
      writePart(part(group, first), out);
      writePart(part(group, second), out);
      if (more == null && layout == States.Layout.COMPACT) {
        out.put(ONLY_PARTS);
        return;
      }
      more = more == null ? new Expansion() : more;
      more.parts().forEach(part -> writePart(part, out));
      out.put(0);
      out.putLong(Double.doubleToLongBits(more.infinite()));
      codec.writePart(more.huge(), out);
    }

    private static void writePart(double part, ByteSink out) {
      if (part != 0) {
        out.put(1);
        out.putLong(Double.doubleToRawLongBits(part));
      }
    }

    @Override
    void merge(int group, States.Layout layout, ByteSource in) {
      int mark = in.next();
      for (; mark == 1; mark = in.next()) {
        add(group, Double.longBitsToDouble(in.nextLong()));
      }
      if (mark != ONLY_PARTS) {
        add(group, Double.longBitsToDouble(in.nextLong()));
        BigDecimal huge = codec.readPart(in);
        if (huge.signum() != 0) {
          restOf(group).addHuge(huge, scope);
        }
      }
    }

    @Override
    BigDecimal exact(int group) {
      BigDecimal sum = new BigDecimal(part(group, first)).add(new BigDecimal(part(group, second)));
      Expansion more = (Expansion) cells.object(group, rest);
      return more == null ? sum : sum.add(more.exact());
    }

    /** One addition of doubles is rounded correctly, and far quicker than a decimal's. */
    @Override
    double rounded(int group) {
      Expansion more = (Expansion) cells.object(group, rest);
      if (more == null) {
        return part(group, first) + part(group, second) + 0.0;
      }
      return more.infinite() != 0 ? more.infinite() : super.rounded(group);
    }

    /** Corrects the quotient of doubles by its remainder, unless the rounding is then in doubt. */
    @Override
    double mean(int group, long count) {
      Expansion more = (Expansion) cells.object(group, rest);
      if (more != null) {
        return more.infinite() != 0 ? more.infinite() : super.mean(group, count);
      }
      double sum = rounded(group);
      double error = Expansion.error(part(group, first), part(group, second), sum);
      double quotient = sum / count;
      double correction = (Math.fma(-quotient, (double) count, sum) + error) / count;
      double mean = quotient + correction * (1 + DOUBT);
      return count < EXACT
              && Math.abs(quotient) > MIN_QUOTIENT
              && mean == quotient + correction * (1 - DOUBT)
          ? mean
          : super.mean(group, count);
    }
  }
}
