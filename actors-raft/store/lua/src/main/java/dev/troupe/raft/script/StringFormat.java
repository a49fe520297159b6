package dev.troupe.raft.script;

import java.util.Locale;

/**
 * One directive of {@code string.format}, which follows C's printf.
 *
 * @param precision -1 if the directive has none
 */
record StringFormat(String flags, int width, int precision, int conversion) {
  private static final String FLAGS = "-+ #0";

  static String format(Args a) {
    Cursor in = new Cursor(a.string(1));
    Buffer out = new Buffer(a.budget());
    int n = 1;
    while (in.remaining() > 0) {
      int c = in.next();
      if (c != '%' || in.accept("%")) out.addByte(c);
      else if (++n > a.count()) throw a.bad(n, "no value");
      else out.add(parse(in).apply(a, n));
    }
    return out.toString();
  }

  private static StringFormat parse(Cursor in) {
    int start = in.at;
    while (FLAGS.indexOf(in.peek()) >= 0) {
      if (++in.at - start > FLAGS.length())
        throw new ScriptError("invalid format (repeated flags)");
    }
    String flags = in.since(start);
    int width = in.digits(2);
    int precision = in.accept(".") ? in.digits(2) : -1;
    if (Ascii.isDigit(in.peek()))
      throw new ScriptError("invalid format (width or precision too long)");
    return new StringFormat(flags, width, precision, in.next());
  }

  private String apply(Args a, int n) {
    a.budget().steps(16);
    String text =
        switch (conversion) {
          case 'c' -> pad("", String.valueOf((char) (a.integer(n) & 0xff)), false);
          case 'd', 'i' -> signed(Numbers.toLong(a.number(n)));
          case 'u' -> unsigned(a.number(n), 10, "");
          case 'o' -> unsigned(a.number(n), 8, "0");
          case 'x', 'X' -> unsigned(a.number(n), 16, "0x");
          case 'e', 'E', 'f', 'g', 'G' -> floating(a.number(n), a.budget());
          case 'q' -> quoted(a.string(n), a.budget());
          case 's' -> string(a.string(n));
          default ->
              throw new ScriptError(
                  "invalid option '%"
                      + (conversion == Cursor.END ? "" : (char) conversion)
                      + "' to 'format'");
        };
    return Ascii.isUpper(conversion) ? text.toUpperCase(Locale.ROOT) : text;
  }

  private boolean has(char flag) {
    return flags.indexOf(flag) >= 0;
  }

  private String sign(boolean negative) {
    if (negative) return "-";
    return has('+') ? "+" : has(' ') ? " " : "";
  }

  private String signed(long value) {
    return integer(sign(value < 0), Long.toUnsignedString(value < 0 ? -value : value));
  }

  private String unsigned(double value, int radix, String prefix) {
    long bits = Numbers.toUnsigned(value);
    return integer(has('#') && bits != 0 ? prefix : "", Long.toUnsignedString(bits, radix));
  }

  private String integer(String prefix, String digits) {
    if (precision == 0 && digits.equals("0")) return pad(prefix, "", false);
    return pad(
        prefix, "0".repeat(Math.max(0, precision - digits.length())) + digits, precision < 0);
  }

  private String floating(double value, Budget budget) {
    String digits =
        Numbers.magnitude(
            value,
            Character.toLowerCase(conversion),
            precision < 0 ? 6 : precision,
            has('#'),
            budget);
    return pad(sign(Numbers.isNegative(value)), digits, Double.isFinite(value));
  }

  private String string(String text) {
    return pad(
        "",
        precision >= 0 && precision < text.length() ? text.substring(0, precision) : text,
        false);
  }

  private String pad(String prefix, String body, boolean zerosAllowed) {
    int missing = Math.max(0, width - prefix.length() - body.length());
    if (has('-')) return prefix + body + " ".repeat(missing);
    return zerosAllowed && has('0')
        ? prefix + "0".repeat(missing) + body
        : " ".repeat(missing) + prefix + body;
  }

  private static String quoted(String text, Budget budget) {
    Buffer out = new Buffer(budget).addByte('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '"', '\\', '\n' -> out.addByte('\\').addByte(c);
        case '\r' -> out.add("\\r");
        case 0 -> out.add("\\000");
        default -> out.addByte(c);
      }
    }
    return out.addByte('"').toString();
  }
}
