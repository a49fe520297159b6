package dev.troupe.raft.script;

import java.util.List;
import java.util.Objects;
import org.luaj.vm2.Lua;

/** The operators and their metamethods (Lua 5.1 Reference Manual, §2.8). */
final class Operators {
  private static final Table STRING_METATABLE =
      new Library().value("__index", StringLibrary.TABLE).build();

  /** In the order of the opcodes, from OP_ADD. */
  private static final List<String> ARITHMETIC =
      List.of("__add", "__sub", "__mul", "__div", "__mod", "__pow", "__unm");

  private static final int MAX_METATABLE_CHAIN = 100;

  private final Run run;
  private final Budget budget;

  Operators(Run run) {
    this.run = run;
    budget = run.budget;
  }

  static Table metatable(Object value) {
    if (value instanceof Table table) return table.metatable();
    return value instanceof String ? STRING_METATABLE : null;
  }

  static Object metamethod(Object value, String event) {
    Table metatable = metatable(value);
    return metatable == null ? null : metatable.field(event);
  }

  Object index(Object target, Object key) {
    for (int i = 0; i < MAX_METATABLE_CHAIN; i++) {
      Object value = target instanceof Table table ? table.get(key, budget) : null;
      if (value != null) return value;
      Object handler = metamethod(target, "__index");
      if (handler == null && target instanceof Table table) {
        run.onNil(table, key);
        return null;
      }
      if (handler == null) throw run.typeError("index", target);
      if (Values.isFunction(handler)) return run.callForOne(handler, target, key);
      budget.steps(3);
      target = handler;
    }
    throw new ScriptError("loop in gettable");
  }

  void assign(Object target, Object key, Object value) {
    for (int i = 0; i < MAX_METATABLE_CHAIN; i++) {
      Object handler = metamethod(target, "__newindex");
      if (!(target instanceof Table table)) throw run.typeError("index", target);
      if (table.isFrozen()) throw new ScriptError(Table.READ_ONLY);
      if (handler == null || table.get(key, budget) != null) {
        table.set(key, value, budget);
        return;
      }
      if (Values.isFunction(handler)) {
        run.callForOne(handler, target, key, value);
        return;
      }
      budget.steps(3);
      target = handler;
    }
    throw new ScriptError("loop in settable");
  }

  Object arithmetic(int op, Object left, Object right) {
    Double x = Values.asNumber(left, budget);
    Double y = Values.asNumber(right, budget);
    if (x == null || y == null)
      return binary(
          ARITHMETIC.get(op - Lua.OP_ADD),
          left,
          right,
          "perform arithmetic on",
          x == null ? left : right);
    return switch (op) {
      case Lua.OP_ADD -> x + y;
      case Lua.OP_SUB -> x - y;
      case Lua.OP_MUL -> x * y;
      case Lua.OP_DIV -> x / y;
      case Lua.OP_MOD -> x - Math.floor(x / y) * y;
      case Lua.OP_POW -> MathLibrary.power(x, y, budget);
      default -> -x;
    };
  }

  private Object binary(String event, Object left, Object right, String action, Object culprit) {
    Object handler = metamethod(left, event);
    if (handler == null) handler = metamethod(right, event);
    if (handler == null) throw run.typeError(action, culprit);
    return run.callForOne(handler, left, right);
  }

  double length(Object value) {
    if (value instanceof String text) return text.length();
    if (value instanceof Table table) return table.length();
    throw run.typeError("get length of", value);
  }

  /** Joins from the right, and each run of strings and numbers in one piece. */
  Object concat(Object[] values, int first, int last) {
    Object right = values[last];
    while (last > first) {
      int start = last;
      while (isText(right) && start > first && isText(values[start - 1])) start--;
      if (start == last) {
        Object left = values[--last];
        right = binary("__concat", left, right, "concatenate", isText(left) ? right : left);
      } else {
        Buffer joined = new Buffer(budget);
        for (int i = start; i < last; i++) joined.add(Values.asString(values[i], budget));
        right = joined.add(Values.asString(right, budget)).toString();
        last = start;
      }
    }
    return right;
  }

  private static boolean isText(Object value) {
    return value instanceof String || value instanceof Double;
  }

  boolean rawEqual(Object left, Object right) {
    if (left instanceof Double x && right instanceof Double y)
      return x.doubleValue() == y.doubleValue();
    if (left instanceof String x && right instanceof String y && x.length() == y.length())
      budget.scan(x.length());
    return Objects.equals(left, right);
  }

  boolean equal(Object left, Object right) {
    if (rawEqual(left, right)) return true;
    Object handler = left instanceof Table ? shared("__eq", left, right) : null;
    return handler != null && Values.isTrue(run.callForOne(handler, left, right));
  }

  boolean less(Object left, Object right, boolean orEqual) {
    if (left instanceof Double x && right instanceof Double y) return orEqual ? x <= y : x < y;
    if (left instanceof String x && right instanceof String y) {
      budget.scan(Math.min(x.length(), y.length()));
      return x.compareTo(y) < (orEqual ? 1 : 0);
    }
    Object handler = shared(orEqual ? "__le" : "__lt", left, right);
    if (handler != null) return Values.isTrue(run.callForOne(handler, left, right));
    if (orEqual && shared("__lt", left, right) != null) return !less(right, left, false);
    String x = Values.type(left);
    String y = Values.type(right);
    throw ScriptError.of(
        run.where(0)
            + "attempt to compare "
            + (x.equals(y) ? "two " + x + " values" : x + " with " + y));
  }

  private Object shared(String event, Object left, Object right) {
    Object handler = metamethod(left, event);
    return rawEqual(handler, metamethod(right, event)) ? handler : null;
  }
}
