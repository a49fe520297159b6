package dev.troupe.aurora.expressions;

import dev.troupe.aurora.SqlException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The SQL functions that rewritten statements call. Each fails with a {@link SqlException}. */
public final class Functions {
  /** The function that passes its three arguments to {@link #apply}. */
  public static final String SCALAR = "troupe_typed";

  /** The aggregate for the sum of a {@link Total}. */
  public static final String SUM = "troupe_sum";

  /** The aggregate for its average. */
  public static final String AVERAGE = "troupe_avg";

  /** The operation that drops the offset of an unchecked TIMESTAMP, which the engine notes. */
  public static final String WRITTEN = "WRITTEN";

  /** The spellings of a UUID. */
  public static final Pattern UUID = Pattern.compile("\\{?(\\p{XDigit}{4}-?){8}\\}?");

  /** The decimal digits that every double keeps. */
  static final int DIGITS = 15;

  private static final MathContext KEPT = new MathContext(DIGITS, RoundingMode.HALF_EVEN);
  private static final int MAX_DIGITS = 2_500;

  private Functions() {}

  /** The exact sum of a group or a window. */
  public static final class Total {
    private BigDecimal sum = BigDecimal.ZERO;
    private long count;

    /** Starts without rows. */
    public Total() {}

    /** Adds a row's value for the sign 1, and takes it out for -1. */
    public void add(Object value, int sign) {
      if (value != null) {
        sum = sign > 0 ? sum.add(decimal(value)) : sum.subtract(decimal(value));
        count += sign;
      }
    }

    /** The result of one of the two aggregates; null without values. */
    public String result(String aggregate) {
      return count == 0
          ? null
          : (aggregate.equals(SUM) ? sum : divide(sum, BigDecimal.valueOf(count))).toString();
    }
  }

  static String call(String operation, String one, Object other) {
    return SCALAR + "('" + operation + "', " + one + ", " + other + ")";
  }

  /** Takes and gives SQLite's values. */
  public static Object apply(String operation, Object one, Object other) {
    if (one == null || other == null) {
      return null;
    }
    return switch (operation) {
      case "STORED_NUMBER" -> {
        if (one instanceof String) {
          throw TypedSql.refusal(
              "mixing a number with a date, a time or a text such as $3.00",
              "a time in quotes or as unixepoch(x), and MONEY as a bare number");
        }
        yield one;
      }
      case "NUMBER" -> number(decimal(one));
      case "WHOLLY" -> parse(one).map(it -> number(decimal(one))).orElse(one);
      case "REAL" -> decimal(one).doubleValue();
      case "UUID" -> one instanceof String text ? uuid(text) : one;
      case "KEPT" -> kept(one);
      case "NEAREST" -> nearest(decimal(one));
      case "REST" -> rest(decimal(one));
      case "WHOLE" -> one instanceof Double real ? (Object) Math.rint(real) : one;
      case "DIGITS" ->
          one instanceof Double real
                  && parse(real).filter(it -> it.doubleValue() != real).isPresent()
              ? real.toString()
              : one;
      case "READ" -> parse(one).map(Functions::nearest).orElse(one);
      case "FIT" -> parse(one).map(it -> fit(decimal(one), other.toString())).orElse(one);
      case "TEXT" ->
          parse(one)
              .<Object>map(
                  it ->
                      it.setScale(Math.max(places(decimal(other)), it.stripTrailingZeros().scale()))
                          .toPlainString())
              .orElse(one);
      case "/_OR_NULL", "%_OR_NULL", "MOD_OR_NULL" ->
          decimal(other).signum() == 0
              ? null
              : apply(operation.replace("_OR_NULL", ""), one, other);
      case "+",
          "-",
          "*",
          "/",
          "%",
          "MOD",
          "NEGATE",
          "ABS",
          "SIGN",
          "ROUND",
          "TRUNC",
          "FLOOR",
          "CEIL",
          "CEILING" ->
          calculate(operation, decimal(one), decimal(other)).toString();
      default -> one instanceof String text ? time(operation, text, other.toString()) : one;
    };
  }

  private static String time(String operation, String text, String argument) {
    try {
      return TimeTexts.apply(operation, text, argument);
    } catch (DateTimeException | NumberFormatException e) {
      throw failure(e.getMessage());
    }
  }

  /** A UUID in lower case and with its four hyphens; any other text as it is. */
  public static String uuid(String text) {
    return UUID.matcher(text).matches()
        ? text.toLowerCase(Locale.ROOT)
            .replaceAll("[-{}]", "")
            .replaceFirst("(.{8})(.{4})(.{4})(.{4})", "$1-$2-$3-$4-")
        : text;
  }

  /** The column of a foreign type makes a number of a text such as 0101. */
  private static Object kept(Object value) {
    if (value instanceof String text
        && parse(text).filter(it -> !nearest(it).toString().equals(text)).isPresent()) {
      throw TypedSql.refusal(
          "storing '" + text + "' in a column of this type", "it to a TEXT column");
    }
    return value;
  }

  /** The part that its double lacks, which orders the numbers that share that double. */
  private static double rest(BigDecimal exact) {
    double near = ((Number) nearest(exact)).doubleValue();
    return Double.isFinite(near) ? exact.subtract(BigDecimal.valueOf(near)).doubleValue() : 0;
  }

  private static BigDecimal calculate(String operation, BigDecimal one, BigDecimal other) {
    return switch (operation) {
      case "+" -> one.add(other);
      case "-" -> one.subtract(other);
      case "*" -> one.multiply(other);
      case "/" -> divide(one, divisor(other));
      case "%", "MOD" -> one.remainder(divisor(other));
      case "NEGATE" -> one.negate();
      case "ABS" -> one.abs();
      case "SIGN" -> BigDecimal.valueOf(one.signum());
      case "ROUND" -> one.setScale(places(other), RoundingMode.HALF_UP);
      case "TRUNC" -> one.setScale(0, RoundingMode.DOWN);
      case "FLOOR" -> one.setScale(0, RoundingMode.FLOOR);
      case "CEIL", "CEILING" -> one.setScale(0, RoundingMode.CEILING);
      default -> throw failure("no such function: " + operation);
    };
  }

  private static int places(BigDecimal wanted) {
    return (int) Math.max(-1_000, Math.min(1_000, wanted.doubleValue()));
  }

  private static BigDecimal divisor(BigDecimal it) {
    if (it.signum() == 0) {
      throw failure("division by zero");
    }
    return it;
  }

  /** PostgreSQL gives at least 16 digits, which it estimates in groups of four. */
  private static BigDecimal divide(BigDecimal one, BigDecimal other) {
    int groups = weight(one) - weight(other) - (firstGroup(one) <= firstGroup(other) ? 1 : 0);
    int scale = Math.max(Math.max(0, 16 - 4 * groups), Math.max(one.scale(), other.scale()));
    return one.divide(other, scale, RoundingMode.HALF_UP);
  }

  private static int weight(BigDecimal it) {
    return it.signum() == 0 ? 0 : Math.floorDiv(it.precision() - it.scale() - 1, 4);
  }

  private static int firstGroup(BigDecimal it) {
    return it.abs().movePointLeft(4 * weight(it)).intValue();
  }

  private static Object fit(BigDecimal value, String precisionAndScale) {
    int gap = precisionAndScale.indexOf(' ');
    int scale = places(decimal(precisionAndScale.substring(gap + 1)));
    BigDecimal fitted = value.setScale(scale, RoundingMode.HALF_UP);
    if (fitted.precision() > decimal(precisionAndScale.substring(0, gap + 1)).intValue()) {
      throw failure(
          "numeric field overflow: "
              + fitted
              + " does not fit NUMERIC("
              + precisionAndScale.replace(" ", ", ")
              + ")");
    }
    return number(fitted);
  }

  private static Object number(BigDecimal exact) {
    Object number = nearest(exact);
    if (decimal(number).compareTo(exact) != 0) {
      throw tooLong();
    }
    return number;
  }

  /** The result compares with each number of 15 digits as the exact one does. */
  private static Object nearest(BigDecimal exact) {
    if (exact.stripTrailingZeros().scale() <= 0 && exact.toBigInteger().bitLength() < Long.SIZE) {
      return exact.longValue();
    }
    BigDecimal kept = exact.round(KEPT);
    int side = exact.compareTo(kept);
    double near = exact.doubleValue();
    return side == 0 || near != kept.doubleValue()
        ? near
        : side > 0 ? Math.nextUp(near) : Math.nextDown(near);
  }

  /** The SQL for a literal, which stays as it is written unless a double would lose digits. */
  static String nearest(BigDecimal exact, String written) {
    return exact.precision() <= DIGITS ? written : nearest(exact).toString();
  }

  static SqlException tooLong() {
    return TypedSql.refusal(
        "a NUMERIC of more than 15 digits",
        "round(x, 2) for fewer, CAST(x AS REAL) for its operands, or a TEXT column to keep all");
  }

  /** A double counts with 15 digits, unless that would cost it its cents. */
  private static BigDecimal decimal(Object value) {
    if (value instanceof Double real
        && Math.abs(real) >= 1e12
        && parse(real).filter(it -> it.doubleValue() != real).isPresent()) {
      throw tooLong();
    }
    return parse(value)
        .orElseThrow(
            () ->
                TypedSql.refusal(
                    "calculating with a value that is no finite number",
                    "CAST(x AS REAL), or date(x, '+7 days') for a date"));
  }

  private static Optional<BigDecimal> parse(Object value) {
    // Most values are whole or have few places, and printing them for each row is slow.
    if (value instanceof Long whole) {
      return Optional.of(BigDecimal.valueOf(whole));
    } else if (value instanceof Double real
        && Math.abs(real) < 1e11
        && Math.rint(real * 1e4) / 1e4 == real) {
      return Optional.of(BigDecimal.valueOf(Math.round(real * 1e4), 4).stripTrailingZeros());
    }
    String text = value.toString().strip();
    try {
      return Optional.of(text)
          .filter(it -> it.length() <= MAX_DIGITS)
          .map(
              it ->
                  value instanceof Double
                      ? new BigDecimal(it, KEPT).stripTrailingZeros()
                      : new BigDecimal(it))
          .filter(it -> Math.abs((long) it.scale()) <= MAX_DIGITS);
    } catch (NumberFormatException noNumber) {
      return Optional.empty();
    }
  }

  static SqlException failure(String message) {
    return new SqlException(SqlException.Reason.SQL, message);
  }
}
