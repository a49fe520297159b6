package dev.troupe.aurora.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.expressions.Functions;
import dev.troupe.aurora.types.TimeText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Passes SQLite's calls of our {@link Functions} on, with their values and their failures. */
final class TypedFunctions {
  /** The user data of the scalar function. An aggregate has its index. */
  static final int SCALAR = -1;

  private static final List<String> AGGREGATES = List.of(Functions.SUM, Functions.AVERAGE);
  private static final int UTF8_AND_DETERMINISTIC = 0x801;

  /** Keeps them out of the schema, which native SQLite must read. */
  private static final int DIRECT_ONLY = 0x80000;

  private final Sqlite sqlite;

  /** By the address of their context. SQLite also finishes an aggregate whose statement fails. */
  private final Map<Integer, Functions.Total> totals = new HashMap<>();

  TypedFunctions(Sqlite sqlite) {
    this.sqlite = sqlite;
  }

  /** Returns SQLite's code. */
  int register(int db) {
    int flags = UTF8_AND_DETERMINISTIC | DIRECT_ONLY;
    int code =
        sqlite.with(
            Functions.SCALAR,
            name ->
                sqlite.call(
                    "sqlite3_create_function",
                    db,
                    name,
                    3,
                    flags,
                    SCALAR,
                    sqlite.call("xFuncPtr"),
                    0,
                    0));
    for (String aggregate : AGGREGATES) {
      code |=
          sqlite.with(
              aggregate,
              name ->
                  sqlite.call(
                      "sqlite3_create_window_function",
                      db,
                      name,
                      1,
                      flags,
                      AGGREGATES.indexOf(aggregate),
                      sqlite.call("xStepPtr"),
                      sqlite.call("xFinalPtr"),
                      sqlite.call("xValuePtr"),
                      sqlite.call("xInversePtr"),
                      0));
    }
    return code;
  }

  /** Takes the callback's name, and the addresses of the call's context and of its arguments. */
  void call(String callback, int context, int arguments) {
    try {
      if (callback.equals("xFunc")) {
        String operation = "" + take(arguments, 0);
        Object value = take(arguments, 1);
        if (operation.equals(Functions.WRITTEN) && value instanceof String text) {
          TimeText.parse(text).ifPresent(sqlite.ambiguities::written);
        }
        give(context, Functions.apply(operation, value, take(arguments, 2)));
      } else {
        aggregate(callback, context, arguments);
      }
    } catch (SqlException e) {
      sqlite.with(e.getMessage(), text -> sqlite.call("sqlite3_result_error", context, text, -1));
    }
  }

  private void aggregate(String callback, int context, int arguments) {
    int key = sqlite.call("sqlite3_aggregate_context", context, 1);
    if (key == 0) {
      sqlite.call("sqlite3_result_error_nomem", context);
      return;
    }
    Functions.Total total = totals.computeIfAbsent(key, it -> new Functions.Total());
    switch (callback) {
      case "xStep" -> total.add(take(arguments, 0), 1);
      case "xInverse" -> total.add(take(arguments, 0), -1);
      default ->
          give(context, total.result(AGGREGATES.get(sqlite.call("sqlite3_user_data", context))));
    }
    if (callback.equals("xFinal")) {
      totals.remove(key);
    }
  }

  private Object take(int arguments, int index) {
    int value = sqlite.memory.readInt(arguments + index * Integer.BYTES);
    return switch (sqlite.call("sqlite3_value_type", value)) {
      case Prepared.INTEGER -> Long.valueOf(sqlite.callLong("sqlite3_value_int64", value));
      case Prepared.FLOAT ->
          Double.valueOf(Double.longBitsToDouble(sqlite.callLong("sqlite3_value_double", value)));
      case Prepared.TEXT -> new String(bytes(value), UTF_8);
      case Prepared.BLOB -> bytes(value);
      default -> null;
    };
  }

  private byte[] bytes(int value) {
    return sqlite.memory.readBytes(
        sqlite.call("sqlite3_value_blob", value), sqlite.call("sqlite3_value_bytes", value));
  }

  void give(int context, Object value) {
    if (value instanceof Long number) {
      sqlite.call("sqlite3_result_int64", context, number);
    } else if (value instanceof Double number) {
      sqlite.call("sqlite3_result_double", context, Double.doubleToRawLongBits(number));
    } else if (value != null) {
      byte[] bytes = value instanceof String text ? text.getBytes(UTF_8) : (byte[]) value;
      String function = value instanceof String ? "sqlite3_result_text" : "sqlite3_result_blob";
      if (sqlite.with(
              bytes, at -> sqlite.call(function, context, at, bytes.length, Prepared.TRANSIENT))
          != 0) {
        sqlite.call("sqlite3_result_error_nomem", context);
      }
    }
  }
}
