package dev.troupe.aurora.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The type that a client is told for a column. In SQLite only values have types, so a column's
 * declaration counts as far as its values agree.
 */
enum ColumnType {
  INT8(Parameters.INT8, 8),
  FLOAT8(Parameters.FLOAT8, 8),
  BYTEA(Parameters.BYTEA, -1),
  TEXT(Parameters.TEXT, -1),
  BOOL(Parameters.BOOL, 1);

  private static final long EXACT_AS_DOUBLE = 1L << 53;

  final int oid;
  final int size;

  ColumnType(int oid, int size) {
    this.oid = oid;
    this.size = size;
  }

  /** Close to SQLite's rules for affinity; null where the declaration says nothing. */
  static ColumnType declared(String declaration) {
    String name = declaration.toUpperCase(Locale.ROOT);
    if (name.contains("INT")) {
      return INT8;
    } else if (name.contains("CHAR") || name.contains("TEXT") || name.contains("CLOB")) {
      return TEXT;
    } else if (name.contains("BLOB") || name.equals("BYTEA")) {
      return BYTEA;
    } else if (name.startsWith("BOOL")) {
      return BOOL;
    }
    return Stream.of("REAL", "FLOA", "DOUB", "NUMERIC", "DECIMAL").anyMatch(name::contains)
        ? FLOAT8
        : null;
  }

  static ColumnType of(String declaration, List<List<Object>> rows, int column) {
    ColumnType declared = declared(declaration);
    if (declared != null && declared.holdsAll(rows, column)) {
      return declared;
    }
    if (rows.stream().allMatch(row -> row.get(column) == null)) {
      return TEXT;
    }
    for (ColumnType type : List.of(INT8, FLOAT8, BYTEA)) {
      if (type.holdsAll(rows, column)) {
        return type;
      }
    }
    return TEXT;
  }

  boolean holdsAll(List<List<Object>> rows, int column) {
    for (List<Object> row : rows) {
      if (row.get(column) != null && !holds(row.get(column))) {
        return false;
      }
    }
    return true;
  }

  private boolean holds(Object value) {
    return switch (this) {
      case INT8 -> value instanceof Long;
      case FLOAT8 ->
          value instanceof Double
              || (value instanceof Long n && n >= -EXACT_AS_DOUBLE && n <= EXACT_AS_DOUBLE);
      case BYTEA -> value instanceof byte[];
      case BOOL -> value instanceof Long n ? n == 0 || n == 1 : isTruthAsText(value);
      case TEXT -> true;
    };
  }

  /** What a driver that names no types stores for a boolean. */
  private static boolean isTruthAsText(Object value) {
    return value.equals("true") || value.equals("false");
  }

  /** In binary form only a value that it holds; as text any. */
  void write(ByteBuf out, Object value, boolean binary) {
    if (this == BOOL && holds(value)) {
      boolean truth = value.equals(1L) || value.equals("true");
      out.writeByte(binary ? (truth ? 1 : 0) : (truth ? 't' : 'f'));
    } else if (!binary || this == TEXT) {
      out.writeCharSequence(text(value), UTF_8);
    } else if (this == INT8) {
      out.writeLong((Long) value);
    } else if (this == FLOAT8) {
      out.writeDouble(((Number) value).doubleValue());
    } else {
      out.writeBytes((byte[]) value);
    }
  }

  private static String text(Object value) {
    if (value instanceof byte[] bytes) {
      return "\\x" + HexFormat.of().formatHex(bytes);
    }
    if (value instanceof Double real && (real == 0 || isPlain(Math.abs(real)))) {
      return BigDecimal.valueOf(real).stripTrailingZeros().toPlainString();
    }
    return value.toString();
  }

  /** Where PostgreSQL writes no exponent. */
  private static boolean isPlain(double magnitude) {
    return magnitude >= 1e-4 && magnitude < 1e15;
  }
}
