package dev.troupe.mapreduce.pipeline.aggregate;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.stream.DoubleStream;

/**
 * An exact sum of doubles. It keeps each addition's rounding error as a further double (Shewchuk,
 * "Adaptive Precision Floating-Point Arithmetic", §2.4). The parts do not overlap, so there are
 * few.
 */
final class Expansion {
  /** No number of smaller terms that a long can count overflows. Larger ones stay apart. */
  static final double HUGE = 0x1p959;

  private static final int HUGE_BYTES = 256;

  private double[] parts = new double[2];
  private int count;
  private BigDecimal huge = BigDecimal.ZERO;
  private double infinite;

  /** What the rounded sum of two doubles lacks. */
  static double error(double one, double other, double sum) {
    double taken = sum - one;
    return (one - (sum - taken)) + (other - taken);
  }

  /** The scope counts the memory that it grows by. */
  void add(double term, Scope scope) {
    if (Math.abs(term) < HUGE) {
      addPart(term, scope);
    } else if (Double.isFinite(term)) {
      addHuge(new BigDecimal(term), scope);
    } else {
      infinite += term;
    }
  }

  void addHuge(BigDecimal term, Scope scope) {
    scope.charge(huge.signum() == 0 ? HUGE_BYTES : 0);
    huge = huge.add(term);
  }

  private void addPart(double term, Scope scope) {
    double sum = term;
    int kept = 0;
    for (int i = 0; i < count; i++) {
      double next = sum + parts[i];
      double error = error(sum, parts[i], next);
      if (error != 0) {
        parts[kept++] = error;
      }
      sum = next;
    }
    if (kept == parts.length) {
      parts = Arrays.copyOf(parts, 2 * kept);
      scope.charge((long) Double.BYTES * kept);
    }
    parts[kept] = sum;
    count = kept + 1;
  }

  DoubleStream parts() {
    return Arrays.stream(parts, 0, count);
  }

  /** The sum of the finite terms that are not in the parts. */
  BigDecimal huge() {
    return huge;
  }

  /** The sum of the infinite terms and of NaN; 0 without such terms. */
  double infinite() {
    return Double.isNaN(infinite) ? Double.NaN : infinite;
  }

  /** The sum of the finite terms. */
  BigDecimal exact() {
    return parts().mapToObj(BigDecimal::new).reduce(huge, BigDecimal::add);
  }
}
