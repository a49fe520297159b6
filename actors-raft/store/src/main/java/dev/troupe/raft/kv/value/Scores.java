package dev.troupe.raft.kv.value;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.regex.Pattern;

/** Reads and prints scores as Redis does. {@code Double.toString} differs between JDKs. */
public final class Scores {
  private static final Pattern DECIMAL =
      Pattern.compile("[+-]?(\\d++\\.?+\\d*+|\\.\\d++)([eE][+-]?\\d++)?");
  private static final Pattern INFINITY = Pattern.compile("(?i)[+-]?inf(inity)?");
  private static final Pattern ZERO = Pattern.compile("[+-]?[0.]*+([eE].*)?");
  private static final int LONGEST = 1_024;

  private Scores() {}

  /** NaN if the text is no number, or one beyond the range of a double. */
  public static double parse(byte[] bytes) {
    long whole = bytes.length == 0 || bytes.length > 15 ? -1 : 0;
    for (int i = 0; whole >= 0 && i < bytes.length; i++) {
      whole = bytes[i] >= '0' && bytes[i] <= '9' ? 10 * whole + bytes[i] - '0' : -1;
    }
    if (whole >= 0) {
      return (double) whole;
    }
    String text = bytes.length > LONGEST ? "" : new String(bytes, ISO_8859_1);
    if (DECIMAL.matcher(text).matches()) {
      double value = Double.parseDouble(text);
      return Double.isInfinite(value) || (value == 0 && !ZERO.matcher(text).matches())
          ? Double.NaN
          : value;
    }
    if (INFINITY.matcher(text).matches()) {
      return text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    }
    return Double.NaN;
  }

  /** True if it is printed without a search for its digits. */
  public static boolean isQuick(double score) {
    return isWhole(score) || Double.isInfinite(score) || decimals(Math.abs(score)) > 0;
  }

  /** The fewest decimals that give the number with up to 15 digits; 0 if there are none. */
  private static int decimals(double score) {
    double scale = 10;
    for (int decimals = 1; decimals <= 15 && score * scale < 1e15; decimals++, scale *= 10) {
      if (Math.rint(score * scale) / scale == score) {
        return decimals;
      }
    }
    return 0;
  }

  private static boolean isWhole(double score) {
    return Math.abs(score) <= 0x1p62 && score == Math.rint(score);
  }

  /** The fewest digits that read back as the same double. */
  public static String text(double score) {
    if (isWhole(score)) {
      return Long.toString((long) score);
    }
    String sign = score < 0 ? "-" : "";
    if (Double.isInfinite(score)) {
      return sign + "inf";
    }
    BigDecimal shortest = shortest(Math.abs(score));
    int exponent = shortest.precision() - shortest.scale() - 1;
    if (shortest.scale() <= 0
        ? shortest.scale() > -8
        : shortest.scale() < 7 || Math.abs(exponent) < 4) {
      return sign + shortest.toPlainString();
    }
    return sign
        + shortest.scaleByPowerOfTen(-exponent).toPlainString()
        + (exponent < 0 ? "e" : "e+")
        + exponent;
  }

  private static BigDecimal shortest(double score) {
    int decimals = decimals(score);
    if (decimals > 0) {
      return BigDecimal.valueOf(Math.round(score * StrictMath.pow(10, decimals)), decimals);
    }
    BigDecimal exact = new BigDecimal(score);
    // A normal double keeps 15 digits, so fewer come out as trailing zeros.
    for (int digits = score < Double.MIN_NORMAL ? 1 : 15; ; digits++) {
      BigDecimal rounded = exact.round(new MathContext(digits, RoundingMode.HALF_EVEN));
      if (Double.parseDouble(rounded.toString()) == score) {
        return rounded.stripTrailingZeros();
      }
    }
  }
}
