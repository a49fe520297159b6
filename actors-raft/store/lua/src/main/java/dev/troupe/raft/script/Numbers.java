package dev.troupe.raft.script;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and prints numbers as C does. Digits come from the exact value, since those of {@code
 * Double.toString} and {@code String.format} differ between versions of Java.
 */
final class Numbers {
  private static final Pattern DECIMAL =
      Pattern.compile("[-+]?(?:\\d++\\.?+\\d*+|\\.\\d++)(e[-+]?\\d++)?");
  private static final Pattern HEX =
      Pattern.compile("[-+]?0x[0-9a-f]++\\.?+[0-9a-f]*+(p[-+]?\\d{1,5})?");
  private static final int MAX_HEX_LENGTH = 64;

  private Numbers() {}

  /** The number that the text spells, or null. */
  static Double parse(String text, Budget budget) {
    budget.steps(2 + text.length() / 2);
    if (isShortInteger(text)) return (double) Long.parseLong(text);
    budget.steps(40 + 4L * text.length());
    String word = trim(text).toLowerCase(Locale.ROOT);
    Matcher decimal = DECIMAL.matcher(word);
    if (decimal.matches()) {
      if (decimal.group(1) != null) budget.steps(100);
      return Double.valueOf(word);
    }
    Matcher hex = HEX.matcher(word);
    if (word.length() <= MAX_HEX_LENGTH && hex.matches()) {
      budget.steps(200);
      return Double.valueOf(hex.group(1) == null ? word + "p0" : word);
    }
    return switch (word) {
      case "inf", "+inf", "infinity", "+infinity" -> Double.POSITIVE_INFINITY;
      case "-inf", "-infinity" -> Double.NEGATIVE_INFINITY;
      case "nan", "+nan", "-nan" -> Double.NaN;
      default -> null;
    };
  }

  static String trim(String text) {
    int from = 0;
    int to = text.length();
    while (from < to && Ascii.isSpace(text.charAt(from))) from++;
    while (from < to && Ascii.isSpace(text.charAt(to - 1))) to--;
    return text.substring(from, to);
  }

  private static boolean isShortInteger(String text) {
    if (text.isEmpty() || text.length() > 18) return false;
    for (int i = 0; i < text.length(); i++) if (!Ascii.isDigit(text.charAt(i))) return false;
    return true;
  }

  /** {@code %.Ng}. */
  static String general(double value, int digits, Budget budget) {
    budget.steps(3);
    budget.allocateString(24);
    if (value == (long) value && Math.abs(value) < 1e17) {
      String whole = Long.toString(Math.abs((long) value));
      if (whole.length() <= digits) return isNegative(value) ? "-" + whole : whole;
    }
    return (isNegative(value) ? "-" : "") + magnitude(value, 'g', digits, false, budget);
  }

  /** The sign of a NaN differs between processors, so no script sees it. */
  static boolean isNegative(double value) {
    return Double.doubleToLongBits(value) < 0;
  }

  /** The conversions e, f and g without the sign; {@code alternate} is the flag {@code #}. */
  static String magnitude(
      double value, int conversion, int precision, boolean alternate, Budget budget) {
    if (!Double.isFinite(value)) return Double.isNaN(value) ? "nan" : "inf";
    budget.steps(100 + 4 * precision + (value == 0 ? 0 : 2 * Math.abs(Math.getExponent(value))));
    BigDecimal exact = new BigDecimal(Math.abs(value));
    if (conversion == 'f') return fixed(exact, precision, alternate);
    int digits = conversion == 'e' ? precision + 1 : Math.max(precision, 1);
    BigDecimal rounded = exact.round(new MathContext(digits, RoundingMode.HALF_EVEN));
    int exponent = rounded.precision() - rounded.scale() - 1;
    boolean plain = conversion == 'g' && exponent >= -4 && exponent < digits;
    String text =
        plain
            ? fixed(rounded, digits - 1 - exponent, alternate)
            : fixed(rounded.scaleByPowerOfTen(-exponent), digits - 1, alternate);
    if (conversion == 'g' && !alternate) text = withoutTrailingZeros(text);
    if (plain) return text;
    return text
        + (exponent < 0 ? "e-" : "e+")
        + (Math.abs(exponent) < 10 ? "0" : "")
        + Math.abs(exponent);
  }

  private static String fixed(BigDecimal value, int decimals, boolean alwaysPoint) {
    String text = value.setScale(decimals, RoundingMode.HALF_EVEN).toPlainString();
    return alwaysPoint && decimals == 0 ? text + "." : text;
  }

  private static String withoutTrailingZeros(String text) {
    if (text.indexOf('.') < 0) return text;
    int end = text.length();
    while (text.charAt(end - 1) == '0') end--;
    return text.substring(0, text.charAt(end - 1) == '.' ? end - 1 : end);
  }

  /** C's cast to a signed integer on x86-64. */
  static long toLong(double value) {
    return value < 0x1p63 ? (long) value : Long.MIN_VALUE;
  }

  static long toUnsigned(double value) {
    return value < 0x1p63 ? (long) value : (long) (value - 0x1p63) + Long.MIN_VALUE;
  }

  static double fromUnsigned(long bits) {
    return bits >= 0 ? (double) bits : 2.0 * ((bits >>> 1) | (bits & 1));
  }
}
