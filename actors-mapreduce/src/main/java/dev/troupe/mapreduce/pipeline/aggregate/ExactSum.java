package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.Codecs;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;

/** A sum without rounding or overflow, which the order of its terms therefore cannot change. */
abstract class ExactSum {

  /** The sums of such numbers; empty if there are none for the class. */
  static Optional<Supplier<ExactSum>> of(Class<?> type) {
    Codec<BigDecimal> decimals = Codecs.of(BigDecimal.class);
    if (type == Long.class || type == Integer.class) {
      return Optional.of(OfWholeNumbers::new);
    } else if (type == Double.class || type == Float.class) {
      return Optional.of(() -> new OfDoubles(decimals));
    }
    return type == BigDecimal.class
        ? Optional.of(() -> new OfDecimals(decimals))
        : Optional.empty();
  }

  abstract void add(Object number);

  abstract void write(ByteSink out);

  abstract void merge(ByteSource in);

  /** The sum of the finite terms. */
  abstract BigDecimal exact();

  /** The sum of the infinite terms and of NaN; 0 without such terms. */
  double infinite() {
    return 0;
  }

  /** The nearest double. */
  double rounded() {
    return infinite() != 0 ? infinite() : exact().doubleValue();
  }

  /** Adds in 128 bits. */
  private static final class OfWholeNumbers extends ExactSum {
    private long low;
    private long high;

    @Override
    void add(Object number) {
      long term = ((Number) number).longValue();
      add(term, term >> 63);
    }

    private void add(long termLow, long termHigh) {
      low += termLow;
      high += termHigh + (Long.compareUnsigned(low, termLow) < 0 ? 1 : 0);
    }

    @Override
    void write(ByteSink out) {
      out.putLong(low);
      out.putLong(high);
    }

    @Override
    void merge(ByteSource in) {
      add(in.nextLong(), in.nextLong());
    }

    @Override
    BigDecimal exact() {
      return high == low >> 63
          ? BigDecimal.valueOf(low)
          : new BigDecimal(
              new BigInteger(ByteBuffer.allocate(16).putLong(high).putLong(low).array()));
    }
  }

  private static final class OfDecimals extends ExactSum {
    private final Codec<BigDecimal> codec;
    private BigDecimal sum = BigDecimal.ZERO;

    OfDecimals(Codec<BigDecimal> codec) {
      this.codec = codec;
    }

    @Override
    void add(Object number) {
      sum = sum.add((BigDecimal) number);
    }

    @Override
    void write(ByteSink out) {
      codec.writePart(sum, out);
    }

    @Override
    void merge(ByteSource in) {
      add(codec.readPart(in));
    }

    @Override
    BigDecimal exact() {
      return sum;
    }
  }

  /**
   * Keeps each addition's rounding error as a further double (Shewchuk, "Adaptive Precision
   * Floating-Point Arithmetic", §2.4). The parts do not overlap, so there are few.
   */
  private static final class OfDoubles extends ExactSum {
    /** No number of smaller terms that a long can count overflows. Larger ones stay apart. */
    private static final double HUGE = 0x1p959;

    private final Codec<BigDecimal> codec;
    private double[] parts = new double[2];
    private int count;
    private BigDecimal huge = BigDecimal.ZERO;
    private double infinite;

    OfDoubles(Codec<BigDecimal> codec) {
      this.codec = codec;
    }

    @Override
    void add(Object number) {
      double term = ((Number) number).doubleValue();
      if (Math.abs(term) < HUGE) {
        addPart(term);
      } else if (Double.isFinite(term)) {
        huge = huge.add(new BigDecimal(term));
      } else {
        infinite += term;
      }
    }

    private void addPart(double term) {
      double sum = term;
      int kept = 0;
      for (int i = 0; i < count; i++) {
        double next = sum + parts[i];
        double taken = next - sum;
        double error = (sum - (next - taken)) + (parts[i] - taken);
        if (error != 0) {
          parts[kept++] = error;
        }
        sum = next;
      }
      if (kept == parts.length) {
        parts = Arrays.copyOf(parts, 2 * kept);
      }
      parts[kept] = sum;
      count = kept + 1;
    }

    @Override
    void write(ByteSink out) {
      for (int i = 0; i < count; i++) {
        out.put(1);
        out.putLong(Double.doubleToLongBits(parts[i]));
      }
      out.put(0);
      out.putLong(Double.doubleToLongBits(infinite));
      codec.writePart(huge, out);
    }

    @Override
    void merge(ByteSource in) {
      while (in.next() == 1) {
        addPart(Double.longBitsToDouble(in.nextLong()));
      }
      infinite += Double.longBitsToDouble(in.nextLong());
      huge = huge.add(codec.readPart(in));
    }

    @Override
    BigDecimal exact() {
      BigDecimal sum = huge;
      for (int i = 0; i < count; i++) {
        sum = sum.add(new BigDecimal(parts[i]));
      }
      return sum;
    }

    @Override
    double infinite() {
      return Double.isNaN(infinite) ? Double.NaN : infinite;
    }

    /** One addition of doubles is rounded correctly, and far quicker than a decimal's. */
    @Override
    double rounded() {
      return count <= 2 && huge.signum() == 0 && infinite == 0
          ? (count > 0 ? parts[0] : 0) + (count > 1 ? parts[1] : 0) + 0.0
          : super.rounded();
    }
  }
}
