package dev.troupe.mapreduce.task.type;

import dev.troupe.mapreduce.task.decimal.Decimals;
import dev.troupe.mapreduce.task.table.PlainText;
import java.math.BigDecimal;
import java.math.BigInteger;

/** {@code BigDecimal} as a value: it keeps its scale, and its bytes are in no order. */
class DecimalCodec implements Codec<BigDecimal> {
  /** A number with a larger exponent keeps it in its text. */
  private static final int MAX_ZEROS = 400;

  private static final int DIGITS_OF_LONG = 18;

  @Override
  public void write(BigDecimal value, ByteSink out) {
    boolean small = value.precision() <= DIGITS_OF_LONG;
    WholeNumbers.write(2L * value.scale() + (small ? 0 : 1), out);
    if (small) {
      WholeNumbers.write(value.scaleByPowerOfTen(value.scale()).longValue(), out);
    } else {
      byte[] unscaled = value.unscaledValue().toByteArray();
      WholeNumbers.write(unscaled.length, out);
      out.put(unscaled, 0, unscaled.length);
    }
  }

  @Override
  public BigDecimal read(ByteSource in) {
    long head = WholeNumbers.read(in);
    long number = WholeNumbers.read(in);
    int scale = (int) (head >> 1);
    return (head & 1) == 0
        ? BigDecimal.valueOf(number, scale)
        : new BigDecimal(new BigInteger(in.array(), in.advance((int) number), (int) number), scale);
  }

  @Override
  public void writeText(BigDecimal value, ByteSink out) {
    Utf8.write(PlainText.of(Decimals.unpadded(value)), out);
  }

  @Override
  public String name() {
    return "BigDecimal";
  }

  /** In a key: sign, exponent and digits without trailing zeros, so 1.5 and 1.50 are one key. */
  static final class Ordered extends DecimalCodec {
    @Override
    public void write(BigDecimal value, ByteSink out) {
      int sign = value.signum();
      out.put(sign + 1);
      if (sign != 0) {
        WholeNumbers.write(sign * ((long) value.precision() - value.scale()), out);
        String digits = value.stripTrailingZeros().unscaledValue().abs().toString();
        int flip = sign < 0 ? 0xff : 0;
        for (int i = 0; i < digits.length(); i++) {
          out.put(digits.charAt(i) ^ flip);
        }
        out.put(flip);
      }
    }

    @Override
    public BigDecimal read(ByteSource in) {
      int sign = in.next() - 1;
      if (sign == 0) {
        return BigDecimal.ZERO;
      }
      long exponent = sign * WholeNumbers.read(in);
      int flip = sign < 0 ? 0xff : 0;
      StringBuilder digits = new StringBuilder(sign < 0 ? "-." : ".");
      for (int next = in.next(); next != flip; next = in.next()) {
        digits.append((char) (next ^ flip));
      }
      BigDecimal value =
          new BigDecimal(digits.toString()).scaleByPowerOfTen(Math.toIntExact(exponent));
      return value.scale() < 0 && value.scale() >= -MAX_ZEROS ? value.setScale(0) : value;
    }
  }
}
