package dev.troupe.raft.script;

/** {@code string} (Lua 5.1 Reference Manual, §5.4). */
final class StringLibrary {
  static final Table TABLE =
      new Library()
          .function("byte", StringLibrary::codes)
          .function("char", StringLibrary::fromCodes)
          .function("find", a -> find(a, true))
          .function("format", StringFormat::format)
          .function("gfind", StringLibrary::matches)
          .function("gmatch", StringLibrary::matches)
          .function("gsub", StringLibrary::substitute)
          .function("len", a -> (double) a.string(1).length())
          .function("lower", a -> changeCase(a, false))
          .function("match", a -> find(a, false))
          .function("rep", StringLibrary::repeat)
          .function("reverse", a -> new StringBuilder(toRewrite(a)).reverse().toString())
          .function("sub", a -> range(a, a.integer(2), a.integer(3, -1)))
          .function("upper", a -> changeCase(a, true))
          .build();

  private StringLibrary() {}

  /** Negative positions count from the end. */
  private static int absolute(int position, String text) {
    return position < 0 ? Math.max(0, text.length() + position + 1) : position;
  }

  private static String range(Args a, int first, int last) {
    String text = a.string(1);
    int from = Math.max(absolute(first, text), 1) - 1;
    int to = Math.min(absolute(last, text), text.length());
    return from < to ? a.budget().substring(text, from, to) : "";
  }

  private static Object codes(Args a) {
    int first = a.integer(2, 1);
    String text = range(a, first, a.integer(3, first));
    if (text.length() >= Values.MAX_RESULTS)
      throw new ScriptError("stack overflow (string slice too long)");
    Object[] codes = new Object[text.length()];
    for (int i = 0; i < codes.length; i++) codes[i] = (double) text.charAt(i);
    return codes;
  }

  private static Object fromCodes(Args a) {
    Buffer out = new Buffer(a.budget());
    for (int n = 1; n <= a.count(); n++) {
      int code = a.integer(n);
      if (code < 0 || code > 255) throw a.bad(n, "invalid value");
      out.addByte(code);
    }
    return out.toString();
  }

  private static String toRewrite(Args a) {
    String text = a.string(1);
    a.budget().allocateString(text.length());
    a.budget().scan(text.length());
    return text;
  }

  private static Object changeCase(Args a, boolean toUpper) {
    byte[] bytes = Values.bytes(toRewrite(a));
    for (int i = 0; i < bytes.length; i++) {
      if (toUpper ? Ascii.isLower(bytes[i]) : Ascii.isUpper(bytes[i])) bytes[i] ^= 'a' - 'A';
    }
    return Values.text(bytes);
  }

  private static Object repeat(Args a) {
    String text = a.string(1);
    int times = Math.max(0, a.integer(2));
    a.budget().allocateString((long) text.length() * times);
    return text.repeat(times);
  }

  private static Object find(Args a, boolean withPositions) {
    String text = a.string(1);
    String pattern = a.string(2);
    int from = Math.min(Math.max(absolute(a.integer(3, 1), text) - 1, 0), text.length());
    if (withPositions && (Values.isTrue(a.get(4)) || isPlain(pattern, a.budget())))
      return findPlain(text, pattern, from, a.budget());
    PatternMatcher matcher = new PatternMatcher(text, pattern, pattern.startsWith("^"), a.budget());
    if (!matcher.find(from)) return null;
    if (!withPositions) return matcher.capturesOrMatch();
    Object[] results = new Object[2 + matcher.captureCount()];
    results[0] = matcher.start() + 1.0;
    results[1] = (double) matcher.end();
    for (int i = 2; i < results.length; i++) results[i] = matcher.capture(i - 2);
    return results;
  }

  private static boolean isPlain(String pattern, Budget budget) {
    budget.steps(pattern.length());
    for (int i = 0; i < pattern.length(); i++)
      if ("^$*+?.([%-".indexOf(pattern.charAt(i)) >= 0) return false;
    return true;
  }

  private static Object findPlain(String text, String wanted, int from, Budget budget) {
    for (int start = from; start <= text.length() - wanted.length(); start++) {
      int same = 0;
      while (same < wanted.length() && text.charAt(start + same) == wanted.charAt(same)) same++;
      budget.steps(1 + same / 2);
      if (same == wanted.length()) return Values.several(start + 1.0, (double) start + same);
    }
    return null;
  }

  private static Object matches(Args a) {
    a.budget().allocate(400);
    PatternMatcher matcher = new PatternMatcher(a.string(1), a.string(2), false, a.budget());
    return new Builtin(
        "gmatch",
        unused -> matcher.findNext() ? matcher.capturesOrMatch() : Values.NONE,
        a.values());
  }

  private static Object substitute(Args a) {
    String text = a.string(1);
    String pattern = a.string(2);
    String template = Values.asString(a.get(3), a.budget());
    if (template == null && !(a.get(3) instanceof Table) && !Values.isFunction(a.get(3)))
      throw a.bad(3, "string/function/table expected");
    boolean anchored = pattern.startsWith("^");
    int most = Math.min(a.integer(4, Integer.MAX_VALUE), anchored ? 1 : Integer.MAX_VALUE);
    PatternMatcher matcher = new PatternMatcher(text, pattern, anchored, a.budget());
    Buffer out = new Buffer(a.budget());
    int copied = 0;
    int count = 0;
    for (; count < most && matcher.findNext(); count++) {
      a.budget().steps(4);
      out.add(text.substring(copied, matcher.start()));
      if (template == null) out.add(replacement(a, matcher));
      else expand(template, matcher, out, a.budget());
      copied = matcher.end();
    }
    return Values.several(out.add(text.substring(copied)).toString(), (double) count);
  }

  private static void expand(String template, PatternMatcher matcher, Buffer out, Budget budget) {
    Cursor in = new Cursor(template);
    while (in.remaining() > 0) {
      boolean escaped = in.accept("%");
      int c = Math.max(in.next(), 0);
      if (!escaped || !Ascii.isDigit(c)) out.addByte(c);
      else
        out.add(c == '0' ? matcher.matched() : Values.asString(matcher.capture(c - '1'), budget));
    }
  }

  private static String replacement(Args a, PatternMatcher matcher) {
    Object value =
        a.get(3) instanceof Table table
            ? a.run().operators.index(table, matcher.capture(0))
            : a.run().callForOne(a.get(3), matcher.capturesOrMatch());
    String text = Values.isTrue(value) ? Values.asString(value, a.budget()) : matcher.matched();
    if (text == null)
      throw new ScriptError("invalid replacement value (a " + Values.type(value) + ")");
    return text;
  }
}
