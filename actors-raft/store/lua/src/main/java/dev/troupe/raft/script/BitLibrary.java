package dev.troupe.raft.script;

import java.util.HexFormat;
import java.util.function.IntBinaryOperator;

/** {@code bit}: the operations of Lua BitOp, on signed integers of 32 bits. */
final class BitLibrary {
  static final Table TABLE =
      new Library()
          .function("tobit", a -> (double) bits(a, 1))
          .function("bnot", a -> (double) ~bits(a, 1))
          .function("band", a -> fold(a, (x, y) -> x & y))
          .function("bor", a -> fold(a, (x, y) -> x | y))
          .function("bxor", a -> fold(a, (x, y) -> x ^ y))
          .function("lshift", a -> (double) (bits(a, 1) << bits(a, 2)))
          .function("rshift", a -> (double) (bits(a, 1) >>> bits(a, 2)))
          .function("arshift", a -> (double) (bits(a, 1) >> bits(a, 2)))
          .function("rol", a -> (double) Integer.rotateLeft(bits(a, 1), bits(a, 2)))
          .function("ror", a -> (double) Integer.rotateRight(bits(a, 1), bits(a, 2)))
          .function("bswap", a -> (double) Integer.reverseBytes(bits(a, 1)))
          .function("tohex", BitLibrary::toHex)
          .build();

  private BitLibrary() {}

  /** The addition rounds the number and moves it into the low bits of the double. */
  private static int bits(Args a, int n) {
    return (int) Double.doubleToLongBits(a.number(n) + 0x1.8p52);
  }

  private static Object fold(Args a, IntBinaryOperator operator) {
    int result = bits(a, 1);
    for (int n = 2; n <= a.count(); n++) result = operator.applyAsInt(result, bits(a, n));
    return (double) result;
  }

  private static Object toHex(Args a) {
    long digits = a.count() < 2 ? 8 : bits(a, 2);
    HexFormat format = digits < 0 ? HexFormat.of().withUpperCase() : HexFormat.of();
    return a.budget()
        .substring(format.toHexDigits(bits(a, 1)), (int) Math.max(0, 8 - Math.abs(digits)), 8);
  }
}
