package dev.troupe.aurora.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.SqlDescription;
import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** A compiled statement, and the values that go into it and come out. */
final class Prepared {
  private static final int RANGE = 25;
  static final int INTEGER = 1;
  static final int FLOAT = 2;
  static final int TEXT = 3;
  static final int BLOB = 4;

  /** Makes SQLite copy a bound value. */
  static final int TRANSIENT = -1;

  /** The counter of a statement's compilations after changes of the schema. */
  private static final int REPREPARED = 5;

  private final Sqlite sqlite;
  private final int handle;
  private final int parameters;

  /** SQLite tests a new column's constraints by a query, whose column is not the client's. */
  private final boolean alters;

  private List<SqlColumn> columns = List.of();
  private int columnsAt = -1;
  private long left;

  Prepared(Sqlite sqlite, int handle, boolean alters) {
    this.sqlite = sqlite;
    this.alters = alters;
    this.handle = handle;
    this.parameters = sqlite.call("sqlite3_bind_parameter_count", handle);
  }

  /** Returns SQLite's code. */
  int bind(List<String> names, List<Object> values) {
    if (names.isEmpty() && values.size() != parameters) {
      throw misuse("the statement has " + parameters + " parameters, but got " + values.size());
    }
    int code = 0;
    for (int i = 1; i <= parameters && code == 0; i++) {
      code = bind(i, values.get(names.isEmpty() ? i - 1 : indexOf(parameter(i), names)));
    }
    return code;
  }

  private int bind(int index, Object value) {
    if (value == null) {
      return sqlite.call("sqlite3_bind_null", handle, index);
    } else if (value instanceof Long number) {
      return sqlite.call("sqlite3_bind_int64", handle, index, number);
    } else if (value instanceof Double number) {
      return sqlite.call("sqlite3_bind_double", handle, index, Double.doubleToRawLongBits(number));
    }
    byte[] bytes = value instanceof String text ? Sqlite.utf8(text) : (byte[]) value;
    String function = value instanceof String ? "sqlite3_bind_text" : "sqlite3_bind_blob";
    return sqlite.with(
        bytes, at -> sqlite.call(function, handle, index, at, bytes.length, TRANSIENT));
  }

  private static int indexOf(String parameter, List<String> names) {
    int index = names.indexOf(parameter);
    if (index < 0 && !parameter.isEmpty()) {
      index = names.indexOf(parameter.substring(1));
    }
    if (index < 0) {
      throw misuse("no argument for the parameter " + (parameter.isEmpty() ? "?" : parameter));
    }
    return index;
  }

  private static SqlException misuse(String message) {
    return new SqlException(Reason.SQL, RANGE, message);
  }

  private String parameter(int index) {
    return sqlite.text("sqlite3_bind_parameter_name", handle, index);
  }

  /** Returns SQLite's code. */
  int step() {
    return sqlite.call("sqlite3_step", handle);
  }

  int compilations() {
    return sqlite.call("sqlite3_stmt_status", handle, REPREPARED, 0);
  }

  /** Valid after a step, which may compile the statement again. */
  List<SqlColumn> columns() {
    int compiled = compilations();
    if (compiled != columnsAt && !alters) {
      SqlColumn[] all = new SqlColumn[sqlite.call("sqlite3_column_count", handle)];
      Arrays.setAll(
          all,
          i ->
              new SqlColumn(
                  sqlite.text("sqlite3_column_name", handle, i),
                  sqlite.text("sqlite3_column_decltype", handle, i)));
      columns = List.of(all);
      columnsAt = compiled;
    }
    return columns;
  }

  /** Takes at most {@code space} bytes: each of 2,000 columns may show one large value again. */
  List<Object> row(int width, Limits limits, long space) {
    left = space;
    Object[] row = new Object[width];
    for (int i = 0; i < width; i++) {
      row[i] =
          switch (sqlite.call("sqlite3_column_type", handle, i)) {
            case INTEGER -> Long.valueOf(sqlite.callLong("sqlite3_column_int64", handle, i));
            case FLOAT ->
                Double.valueOf(
                    Double.longBitsToDouble(sqlite.callLong("sqlite3_column_double", handle, i)));
            case TEXT -> new String(bytes("sqlite3_column_text", i, limits), UTF_8);
            case BLOB -> bytes("sqlite3_column_blob", i, limits);
            default -> null;
          };
    }
    return Collections.unmodifiableList(Arrays.asList(row));
  }

  private byte[] bytes(String function, int column, Limits limits) {
    int pointer = sqlite.call(function, handle, column);
    if (pointer == 0) { // an empty blob, or a conversion that found no space
      int database = sqlite.call("sqlite3_db_handle", handle);
      if (sqlite.call("sqlite3_errcode", database) == Connection.NOMEM) {
        throw limits.outOfMemory();
      }
      return new byte[0];
    }
    int length = sqlite.call("sqlite3_column_bytes", handle, column);
    left -= length;
    if (left < 0) {
      throw limits.tooLarge("the result");
    }
    return sqlite.memory.readBytes(pointer, length);
  }

  SqlDescription describe() {
    List<String> names = new ArrayList<>();
    for (int i = 1; i <= parameters; i++) {
      names.add(parameter(i));
    }
    return new SqlDescription(
        List.copyOf(names),
        columns(),
        sqlite.call("sqlite3_stmt_readonly", handle) != 0,
        sqlite.call("sqlite3_stmt_isexplain", handle) != 0);
  }

  /** Ends its run, and frees the arguments. */
  void reset() {
    sqlite.call("sqlite3_reset", handle);
    if (parameters > 0) {
      sqlite.call("sqlite3_clear_bindings", handle);
    }
  }

  void close() {
    sqlite.call("sqlite3_finalize", handle);
  }
}
