package dev.troupe.raft.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.regex.Pattern;
import org.apache.pekko.annotation.InternalApi;

/** Decimal numbers in the range that Redis has. INCRBYFLOAT's sums are the same on each JVM. */
@InternalApi
public final class Decimals {

  private static final int MOST_CHARACTERS = 5120;
  private static final int GREATEST_EXPONENT = 4932;
  private static final int PLACES = 17;
  private static final Pattern INFINITY = Pattern.compile("(?i)[+-]?inf(inity)?");
  private static final Pattern NUMBER =
      Pattern.compile("[+-]?(\\d++\\.?\\d*+|\\.\\d++)([eE][+-]?\\d{1,6})?");

  private Decimals() {}

  /** A decimal integer as Redis takes one: no sign but '-', no leading zero, no space. */
  public static Long integer(byte[] value) {
    if (value.length == 0 || value.length > 20) {
      return null;
    }
    try {
      String text = new String(value, ISO_8859_1);
      long parsed = Long.parseLong(text);
      return Long.toString(parsed).equals(text) ? parsed : null;
    } catch (NumberFormatException e) {
      return null;
    }
  }

  /** Throws the error if the bytes are no number. */
  public static void check(byte[] bytes, String error) throws CommandException {
    try {
      parse(bytes);
    } catch (CommandException e) {
      throw new CommandException(error);
    }
  }

  public static byte[] sum(byte[] a, byte[] b) throws CommandException {
    BigDecimal sum = parse(a).add(parse(b), MathContext.DECIMAL128);
    if (sum.scale() > PLACES) {
      sum = sum.setScale(PLACES, RoundingMode.HALF_EVEN);
    }
    if (!isInRange(sum)) {
      throw infinite();
    }
    return sum.stripTrailingZeros().toPlainString().getBytes(ISO_8859_1);
  }

  private static BigDecimal parse(byte[] bytes) throws CommandException {
    String text = bytes.length > MOST_CHARACTERS ? "" : new String(bytes, ISO_8859_1);
    if (INFINITY.matcher(text).matches()) {
      throw infinite();
    }
    BigDecimal number =
        NUMBER.matcher(text).matches() ? new BigDecimal(text, MathContext.DECIMAL128) : null;
    if (number == null || !isInRange(number)) {
      throw new CommandException("ERR value is not a valid float");
    }
    return number;
  }

  private static boolean isInRange(BigDecimal number) {
    return Math.abs(number.precision() - number.scale()) <= GREATEST_EXPONENT;
  }

  private static CommandException infinite() {
    return new CommandException("ERR increment would produce NaN or Infinity");
  }
}
