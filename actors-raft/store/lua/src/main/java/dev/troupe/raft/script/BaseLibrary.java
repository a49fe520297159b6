package dev.troupe.raft.script;

/** The global variables and the basic functions (Lua 5.1 Reference Manual, §5.1). */
final class BaseLibrary {
  private static final Builtin NEXT =
      new Builtin("next", a -> a.table(1).next(a.get(2), a.budget()));
  private static final Builtin NEXT_INDEX = new Builtin("ipairs", BaseLibrary::nextIndex);
  private static final Table GUARD =
      new Library().function("__index", BaseLibrary::unknownGlobal).build();
  private static final Table SHARED =
      new Library()
          .function("assert", BaseLibrary::check)
          .function("collectgarbage", a -> 0.0)
          .function("error", BaseLibrary::error)
          .function("getmetatable", BaseLibrary::getMetatable)
          .function("ipairs", a -> Values.several(NEXT_INDEX, a.table(1), 0.0))
          .function("loadstring", BaseLibrary::loadString)
          .value("next", NEXT)
          .function("pairs", a -> Values.several(NEXT, a.table(1), null))
          .function("pcall", BaseLibrary::pcall)
          .function("rawequal", a -> a.run().operators.rawEqual(a.any(1), a.any(2)))
          .function("rawget", BaseLibrary::rawGet)
          .function("rawset", BaseLibrary::rawSet)
          .function("select", BaseLibrary::select)
          .function("setmetatable", BaseLibrary::setMetatable)
          .function("tonumber", BaseLibrary::toNumber)
          .function("tostring", BaseLibrary::toText)
          .function("type", a -> Values.type(a.any(1)))
          .function("unpack", BaseLibrary::unpack)
          .function("xpcall", BaseLibrary::xpcall)
          .value("_VERSION", "Lua 5.1")
          .value("bit", BitLibrary.TABLE)
          .value("cjson", JsonLibrary.TABLE)
          .value("cmsgpack", MessagePackLibrary.TABLE)
          .value("math", MathLibrary.TABLE)
          .value("redis", RedisLibrary.TABLE)
          .value("string", StringLibrary.TABLE)
          .value("struct", StructLibrary.TABLE)
          .value("table", TableLibrary.TABLE)
          .build();

  private BaseLibrary() {}

  static Table globals(Table keys, Table args, Budget budget) {
    Table globals = new Table(budget);
    for (Object[] pair : SHARED.pairs(budget)) globals.set(pair[0], pair[1], budget);
    globals.set("KEYS", keys, budget);
    globals.set("ARGV", args, budget);
    globals.set("_G", globals, budget);
    globals.metatable(GUARD);
    return globals.freeze();
  }

  private static Object unknownGlobal(Args a) {
    String name = a.string(2);
    String why = "Script attempted to access nonexistent global variable '" + name + "'";
    throw MissingNames.GLOBALS.contains(name) ? a.budget().lack(why) : new ScriptError(why);
  }

  private static Object check(Args a) {
    if (Values.isTrue(a.any(1))) return a.values();
    throw new ScriptError(a.string(2, "assertion failed!"));
  }

  private static Object error(Args a) {
    int level = a.integer(2, 1);
    String text = Values.asString(a.get(1), a.budget());
    throw ScriptError.of(text != null && level > 0 ? a.run().where(level) + text : a.get(1));
  }

  /** As in Redis, the error of a command arrives as its text. */
  private static Object pcall(Args a) {
    Object[] results = a.run().protectedCall(a.any(1), a.from(2));
    if (!Values.isTrue(results[0])
        && results[1] instanceof Table error
        && error.field("err") instanceof String text) results[1] = text;
    return results;
  }

  private static Object xpcall(Args a) {
    Object handler = a.any(2);
    Object[] results = a.run().protectedCall(a.get(1), Values.NONE);
    if (Values.isTrue(results[0])) return results;
    Object[] handled = a.run().protectedCall(handler, new Object[] {results[1]});
    return Values.several(
        false, Values.isTrue(handled[0]) ? Values.at(handled, 1) : "error in error handling");
  }

  private static Object getMetatable(Args a) {
    Object shown = Operators.metamethod(a.any(1), "__metatable");
    return shown != null ? shown : Operators.metatable(a.get(1));
  }

  private static Object setMetatable(Args a) {
    Table table = a.table(1);
    if (a.count() < 2 || !(a.get(2) == null || a.get(2) instanceof Table))
      throw a.bad(2, "nil or table expected");
    if (Operators.metamethod(table, "__metatable") != null)
      throw new ScriptError("cannot change a protected metatable");
    table.metatable((Table) a.get(2));
    return table;
  }

  private static Object rawGet(Args a) {
    Object value = a.table(1).get(a.any(2), a.budget());
    if (value == null) a.run().onNil(a.table(1), a.get(2));
    return value;
  }

  private static Object rawSet(Args a) {
    a.table(1).set(a.any(2), a.any(3), a.budget());
    return a.get(1);
  }

  private static Object nextIndex(Args a) {
    Double index = a.number(2) + 1;
    Object value = a.table(1).get(index, a.budget());
    return value == null ? Values.NONE : Values.several(index, value);
  }

  private static Object loadString(Args a) {
    String source = a.string(1);
    a.budget().allocateCode(source.length());
    try {
      return Closure.ofChunk(Code.compile(source, "[string]", a.budget()), a.run().globals());
    } catch (ScriptError e) {
      if (e.isOfLimit() && a.budget().raisesRefusals) throw Refusal.tooLarge((String) e.value(""));
      a.budget().steps(Run.STEPS_PER_SYNTAX_ERROR);
      return Values.several(null, e.value(""));
    }
  }

  private static Object select(Args a) {
    if ("#".equals(a.get(1))) return a.count() - 1.0;
    int n = a.integer(1);
    int skipped = n < 0 ? a.count() + n : Math.min(n, a.count());
    if (skipped < 1) throw a.bad(1, "index out of range");
    return a.from(skipped + 1);
  }

  private static Object toNumber(Args a) {
    int base = a.integer(2, 10);
    if (base == 10) return Values.asNumber(a.any(1), a.budget());
    if (base < 2 || base > 36) throw a.bad(2, "base out of range");
    String text = a.string(1);
    a.budget().steps(text.length());
    Cursor in = new Cursor(Numbers.trim(text));
    if (base == 16 && !in.accept("0x")) in.accept("0X");
    long bits = 0;
    double estimate = 0;
    do {
      int digit = Ascii.isLetterOrDigit(in.peek()) ? Character.digit(in.next(), base) : -1;
      if (digit < 0) return null;
      bits = bits * base + digit;
      estimate = estimate * base + digit;
    } while (in.remaining() > 0);
    return estimate >= 0x1p64 ? 0x1p64 : Numbers.fromUnsigned(bits);
  }

  private static Object toText(Args a) {
    Object handler = Operators.metamethod(a.any(1), "__tostring");
    return handler == null ? a.run().display(a.get(1)) : a.run().callForOne(handler, a.get(1));
  }

  private static Object unpack(Args a) {
    Table table = a.table(1);
    long first = a.integer(2, 1);
    long count = Math.max(0, a.integer(3, table.length()) - first + 1);
    if (count >= Values.MAX_RESULTS) throw new ScriptError("too many results to unpack");
    a.budget().steps(count / 2);
    Object[] values = new Object[(int) count];
    for (int i = 0; i < count; i++) values[i] = table.get((double) (first + i), a.budget());
    return values;
  }
}
