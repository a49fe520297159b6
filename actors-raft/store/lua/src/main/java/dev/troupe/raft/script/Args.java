package dev.troupe.raft.script;

import java.util.Arrays;

/** The arguments of a {@link Builtin}, counted from 1, and the run that called it. */
record Args(Run run, String function, Object[] values) {
  Budget budget() {
    return run.budget;
  }

  int count() {
    return values.length;
  }

  Object get(int n) {
    return Values.at(values, n - 1);
  }

  Object[] from(int n) {
    return n > count() ? Values.NONE : Arrays.copyOfRange(values, n - 1, count());
  }

  Object any(int n) {
    if (n > count()) throw bad(n, "value expected");
    return get(n);
  }

  double number(int n) {
    Double number = Values.asNumber(get(n), budget());
    if (number == null) throw expected(n, "number");
    return number;
  }

  int integer(int n) {
    return (int) number(n);
  }

  int integer(int n, int otherwise) {
    return get(n) == null ? otherwise : integer(n);
  }

  String string(int n) {
    String text = Values.asString(get(n), budget());
    if (text == null) throw expected(n, "string");
    return text;
  }

  String string(int n, String otherwise) {
    return get(n) == null ? otherwise : string(n);
  }

  Table table(int n) {
    if (get(n) instanceof Table table) return table;
    throw expected(n, "table");
  }

  Object callback(int n) {
    if (Values.isFunction(get(n))) return get(n);
    throw expected(n, "function");
  }

  ScriptError expected(int n, String type) {
    return bad(n, type + " expected, got " + (n > count() ? "no value" : Values.type(get(n))));
  }

  ScriptError bad(int n, String why) {
    return new ScriptError("bad argument #" + n + " to '" + function + "' (" + why + ")");
  }
}
