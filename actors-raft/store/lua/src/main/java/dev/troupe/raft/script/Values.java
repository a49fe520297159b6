package dev.troupe.raft.script;

import java.nio.charset.StandardCharsets;

/**
 * A Lua value is null, a Boolean, a Double, a String with one char for each byte, a {@link Table},
 * a {@link Closure}, a {@link Builtin}, or {@link #JSON_NULL}.
 */
final class Values {
  static final Object JSON_NULL = new Object();
  static final Object[] NONE = {};

  /** The most values that a function returns at once, as in Lua 5.1. */
  static final int MAX_RESULTS = 8000;

  private Values() {}

  static Object[] several(Object... values) {
    return values;
  }

  static Object at(Object[] values, int index) {
    return index < values.length ? values[index] : null;
  }

  static boolean isTrue(Object value) {
    return value instanceof Boolean truth ? truth : value != null;
  }

  static boolean isFunction(Object value) {
    return value instanceof Closure || value instanceof Builtin;
  }

  static String type(Object value) {
    if (value == null) return "nil";
    if (value instanceof Boolean) return "boolean";
    if (value instanceof Double) return "number";
    if (value instanceof String) return "string";
    if (value instanceof Table) return "table";
    return isFunction(value) ? "function" : "userdata";
  }

  /** A number, or the number that a string spells, or null. */
  static Double asNumber(Object value, Budget budget) {
    if (value instanceof Double number) return number;
    return value instanceof String text ? Numbers.parse(text, budget) : null;
  }

  /** A string, or a number as a string, or null. */
  static String asString(Object value, Budget budget) {
    if (value instanceof String text) return text;
    return value instanceof Double number ? Numbers.general(number, 14, budget) : null;
  }

  static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
