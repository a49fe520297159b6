package dev.troupe.aurora.postgres.values;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.troupe.aurora.types.SqlType;
import dev.troupe.aurora.types.TimeText;
import io.netty.buffer.ByteBuf;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/** A type of PostgreSQL's, with the values of SQLite's that it holds, and their forms. */
public enum ColumnType {
  INT8(Parameters.INT8, 8),
  FLOAT8(Parameters.FLOAT8, 8),
  NUMERIC(Parameters.NUMERIC, -1),
  BYTEA(Parameters.BYTEA, -1),
  TEXT(Parameters.TEXT, -1),
  BOOL(Parameters.BOOL, 1),
  INT4(Parameters.INT4, 4),
  /** Numbers and text in one column. */
  JSON(Parameters.JSON, -1),
  DATE(Parameters.DATE, 4),
  TIME(Parameters.TIME, 8),
  TIMESTAMP(Parameters.TIMESTAMP, 8),
  TIMESTAMPTZ(Parameters.TIMESTAMPTZ, 8),
  UUID(Parameters.UUID_TYPE, 16);

  private static final long EXACT_AS_DOUBLE = 1L << 53;
  private static final Pattern UUID_FORM = Pattern.compile("\\p{XDigit}{8}(-?\\p{XDigit}{4}){6}");

  public final int oid;
  public final int size;

  ColumnType(int oid, int size) {
    this.oid = oid;
    this.size = size;
  }

  /** Null where only the values can tell. A date may be stored as a number, for example. */
  public static ColumnType of(SqlType type, boolean postgresTypes) {
    return switch (type) {
      case NONE, ANY -> null;
      case BIT, INTEGER -> INT8;
      case BOOLEAN -> BOOL;
      case REAL, NUMBER -> FLOAT8;
      case TEXT -> TEXT;
      case BLOB -> BYTEA;
      case DATE, TIME, TIMESTAMP, TIMESTAMPTZ, UUID -> postgresTypes ? valueOf(type.name()) : null;
    };
  }

  boolean holdsAll(List<List<Object>> rows, int column) {
    for (List<Object> row : rows) {
      if (row.get(column) != null && !holds(row.get(column))) {
        return false;
      }
    }
    return true;
  }

  boolean holds(Object value) {
    return switch (this) {
      case INT8 -> value instanceof Long;
      case FLOAT8 ->
          value instanceof Double
              || (value instanceof Long n && n >= -EXACT_AS_DOUBLE && n <= EXACT_AS_DOUBLE);
      case NUMERIC -> value instanceof Number n && Double.isFinite(n.doubleValue());
      case INT4 -> value instanceof Long n && n == n.intValue();
      case BYTEA -> !(value instanceof Number);
      case BOOL -> value instanceof Long n ? n == 0 || n == 1 : isTruthAsText(value);
      case TEXT, JSON -> !(value instanceof byte[]);
      case UUID -> value instanceof String text && UUID_FORM.matcher(text).matches();
      case DATE, TIME, TIMESTAMP, TIMESTAMPTZ ->
          Temporals.stored(value, SqlType.valueOf(name())).isPresent();
    };
  }

  /** A stored row may have a truth value as the text that a driver without types has sent. */
  private static boolean isTruthAsText(Object value) {
    return value instanceof String text && text.matches("t|f|true|false");
  }

  /** In binary form only a value that it holds; as text any. */
  public void write(ByteBuf out, Object value, boolean binary) {
    if (!binary || this == TEXT || this == JSON || !holds(value)) {
      out.writeCharSequence(holds(value) ? ownText(value) : text(value), UTF_8);
      return;
    }
    switch (this) {
      case BOOL -> out.writeBoolean(isTrue(value));
      case INT4 -> out.writeInt(((Long) value).intValue());
      case INT8 -> out.writeLong((Long) value);
      case FLOAT8 -> out.writeDouble(((Number) value).doubleValue());
      case NUMERIC -> Parameters.writeNumeric(out, new BigDecimal(text(value)));
      case BYTEA -> out.writeBytes(bytes(value));
      case UUID -> out.writeBytes(HexFormat.of().parseHex(value.toString().replace("-", "")));
      case DATE -> out.writeInt(temporal(value, Temporals::binary).intValue());
      default -> out.writeLong(temporal(value, Temporals::binary));
    }
  }

  private String ownText(Object value) {
    return switch (this) {
      case BOOL -> isTrue(value) ? "t" : "f";
      case NUMERIC -> new BigDecimal(text(value)).toPlainString();
      case BYTEA -> text(bytes(value));
      case JSON ->
          FLOAT8.holds(value)
              ? text(value).replace("Infinity", "9e999")
              : TextNode.valueOf(value.toString()).toString();
      case DATE, TIME, TIMESTAMP, TIMESTAMPTZ -> temporal(value, TimeText::of);
      default -> text(value);
    };
  }

  private <T> T temporal(Object value, BiFunction<LocalDateTime, SqlType, T> form) {
    SqlType type = SqlType.valueOf(name());
    return form.apply(Temporals.stored(value, type).orElseThrow(), type);
  }

  private static boolean isTrue(Object value) {
    return value.equals(1L) || value.equals("true") || value.equals("t");
  }

  private static byte[] bytes(Object value) {
    return value instanceof String text ? text.getBytes(UTF_8) : (byte[]) value;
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
