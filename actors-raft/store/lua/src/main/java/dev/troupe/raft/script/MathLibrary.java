package dev.troupe.raft.script;

import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;

/** {@code math} (Lua 5.1 Reference Manual, §5.6), with the same bits on each processor. */
final class MathLibrary {
  private static final int STEPS_PER_SERIES = 20;

  static final Table TABLE =
      new Library()
          .function("abs", a -> Math.abs(a.number(1)))
          .function("acos", series(StrictMath::acos))
          .function("asin", series(StrictMath::asin))
          .function("atan", series(StrictMath::atan))
          .function("atan2", a -> StrictMath.atan2(a.number(1), a.number(2)))
          .function("ceil", a -> Math.ceil(a.number(1)))
          .function("cos", series(StrictMath::cos))
          .function("cosh", series(StrictMath::cosh))
          .function("deg", a -> a.number(1) / (Math.PI / 180))
          .function("exp", series(StrictMath::exp))
          .function("floor", a -> Math.floor(a.number(1)))
          .function("fmod", MathLibrary::remainder)
          .function("frexp", a -> frexp(a.number(1)))
          .value("huge", Double.POSITIVE_INFINITY)
          .function("ldexp", a -> StrictMath.scalb(a.number(1), a.integer(2)))
          .function("log", series(StrictMath::log))
          .function("log10", series(StrictMath::log10))
          .function("max", a -> fold(a, (x, y) -> y > x ? y : x))
          .function("min", a -> fold(a, (x, y) -> y < x ? y : x))
          .function("mod", MathLibrary::remainder)
          .function("modf", a -> modf(a.number(1)))
          .value("pi", Math.PI)
          .function("pow", a -> power(a.number(1), a.number(2), a.budget()))
          .function("rad", a -> a.number(1) * (Math.PI / 180))
          .function("random", MathLibrary::random)
          .function("randomseed", MathLibrary::seed)
          .function("sin", series(StrictMath::sin))
          .function("sinh", series(StrictMath::sinh))
          .function("sqrt", a -> StrictMath.sqrt(a.number(1)))
          .function("tan", series(StrictMath::tan))
          .function("tanh", series(StrictMath::tanh))
          .build();

  private MathLibrary() {}

  private static Builtin.Body series(DoubleUnaryOperator function) {
    return a -> {
      a.budget().steps(STEPS_PER_SERIES);
      return function.applyAsDouble(a.number(1));
    };
  }

  static double power(double base, double exponent, Budget budget) {
    budget.steps(STEPS_PER_SERIES);
    return base == 1 ? 1 : StrictMath.pow(base, exponent);
  }

  private static Object remainder(Args a) {
    double x = a.number(1);
    double y = a.number(2);
    a.budget()
        .steps(Math.abs(Math.getExponent(x) - Math.getExponent(y)) / 4); // It goes bit by bit.
    return x % y;
  }

  private static Object fold(Args a, DoubleBinaryOperator choice) {
    double result = a.number(1);
    for (int n = 2; n <= a.count(); n++) result = choice.applyAsDouble(result, a.number(n));
    return result;
  }

  private static Object frexp(double x) {
    if (x == 0 || !Double.isFinite(x)) return Values.several(x, 0.0);
    int exponent =
        1
            + (Math.abs(x) < Double.MIN_NORMAL
                ? Math.getExponent(x * 0x1p54) - 54
                : Math.getExponent(x));
    return Values.several(StrictMath.scalb(x, -exponent), (double) exponent);
  }

  private static Object modf(double x) {
    double whole = x < 0 ? Math.ceil(x) : Math.floor(x);
    return Values.several(whole, StrictMath.copySign(Double.isInfinite(x) ? 0 : x - whole, x));
  }

  /** Seeds that lie close together, such as log indexes, must not start with similar numbers. */
  static long scramble(long seed) {
    long mixed = seed * 0x9e3779b97f4a7c15L;
    return mixed ^ (mixed >>> 32);
  }

  /** Java's generator is POSIX's rand48, as Redis' is. This sets its state as srand48 does. */
  private static Object seed(Args a) {
    a.run().random.setSeed((((long) a.number(1) << 16) | 0x330e) ^ 0x5deece66dL);
    return Values.NONE;
  }

  private static Object random(Args a) {
    double fraction =
        (a.run().random.nextInt() >>> 1) % Integer.MAX_VALUE / (double) Integer.MAX_VALUE;
    if (a.count() == 0) return fraction;
    if (a.count() > 2) throw new ScriptError("wrong number of arguments");
    double low = a.count() == 1 ? 1 : a.integer(1);
    double high = a.integer(a.count());
    if (low > high) throw a.bad(a.count(), "interval is empty");
    return Math.floor(fraction * (high - low + 1)) + low;
  }
}
