package dev.troupe.aurora.postgres.values;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.aurora.postgres.wire.Message;
import dev.troupe.aurora.postgres.wire.PgError;
import dev.troupe.aurora.types.SqlType;
import io.netty.buffer.ByteBuf;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.UUID;

/** Turns the values that a client sends into SQLite's: Long, Double, String or bytes. */
public final class Parameters {
  public static final int UNSPECIFIED = 0;
  public static final int BOOL = 16;
  public static final int BYTEA = 17;
  public static final int INT8 = 20;
  static final int INT4 = 23;
  public static final int TEXT = 25;
  public static final int JSON = 114;
  public static final int FLOAT8 = 701;
  static final int DATE = 1082;
  static final int TIME = 1083;
  public static final int TIMESTAMP = 1114;
  public static final int TIMESTAMPTZ = 1184;
  static final int TIMETZ = 1266;
  public static final int NUMERIC = 1700;
  public static final int VARCHAR = 1043;

  /** Text that no type has read yet. Drivers write any value for it. */
  public static final int CSTRING = 2275;

  public static final int UUID_TYPE = 2950;

  private static final int NAME = 19;
  private static final int INT2 = 21;
  private static final int OID = 26;
  private static final int FLOAT4 = 700;
  private static final int BPCHAR = 1042;

  private static final int INTERVAL = 1186;
  private static final int JSONB = 3802;

  /** Enough for every double, written out exactly. */
  static final int MAX_DIGITS = 2_500;

  private Parameters() {}

  public static Object decode(int type, boolean binary, byte[] bytes) {
    try {
      return binary ? ofBinary(type, bytes) : ofText(type, Message.text(bytes, 0, bytes.length));
    } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException e) {
      throw new PgError("22P03", "incorrect binary data for the type with OID " + type);
    }
  }

  public static Object ofText(int type, String text) {
    try {
      return parse(type, text);
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new PgError(
          "22P02", "invalid input for the type with OID " + type + ": " + shown(text));
    }
  }

  public static String shown(String text) {
    return text.length() > 40 ? text.substring(0, 40) + "..." : text;
  }

  private static Object parse(int type, String text) {
    return switch (type) {
      case BOOL -> truth(text);
      case BYTEA -> bytea(text);
      case INT2, INT4, INT8, OID -> Long.valueOf(text.strip());
      case FLOAT4, FLOAT8 -> notNaN(Double.parseDouble(text));
      case NUMERIC -> number(text.strip());
      default -> text;
    };
  }

  /** The type of a declared parameter, as far as expressions depend on it. */
  public static SqlType declared(int type) {
    return switch (type) {
      case INT2, INT4, INT8 -> SqlType.INTEGER;
      case FLOAT4, FLOAT8 -> SqlType.REAL;
      case NUMERIC -> SqlType.NUMBER;
      case DATE -> SqlType.DATE;
      case TIME, TIMETZ -> SqlType.TIME;
      case TIMESTAMP -> SqlType.TIMESTAMP;
      case TIMESTAMPTZ -> SqlType.TIMESTAMPTZ;
      default -> SqlType.NONE;
    };
  }

  public static boolean isTemporal(int type) {
    return declared(type).isTemporal();
  }

  /** Digits that a double would lose stay text, which a numeric column converts by itself. */
  private static Object number(String text) {
    if (text.length() > MAX_DIGITS) {
      throw new IllegalArgumentException("too long");
    }
    try {
      return Long.valueOf(text);
    } catch (NumberFormatException notWhole) {
      BigDecimal exact = new BigDecimal(text);
      return exact.stripTrailingZeros().precision() <= 15 && Math.abs(exact.scale()) < 290
          ? (Object) exact.doubleValue()
          : text;
    }
  }

  /** SQLite would store NULL for it. */
  private static Double notNaN(double value) {
    if (Double.isNaN(value)) {
      throw new PgError("22003", "SQLite has no NaN");
    }
    return value;
  }

  private static Long truth(String text) {
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "t", "true", "y", "yes", "on", "1" -> 1L;
      case "f", "false", "n", "no", "off", "0" -> 0L;
      default -> throw new IllegalArgumentException("no truth value");
    };
  }

  private static byte[] bytea(String text) {
    if (text.startsWith("\\x")) {
      return HexFormat.of().parseHex(text, 2, text.length());
    }
    String bytes = new String(text.getBytes(UTF_8), ISO_8859_1);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (int at = 0; at < bytes.length(); at++) {
      if (bytes.charAt(at) != '\\' || bytes.charAt(++at) == '\\') {
        out.write(bytes.charAt(at));
      } else {
        out.write(Integer.parseInt(bytes, at, at + 3, 8));
        at += 2;
      }
    }
    return out.toByteArray();
  }

  private static Object ofBinary(int type, byte[] bytes) {
    return switch (type) {
      case UNSPECIFIED, BYTEA -> bytes;
      case TEXT, VARCHAR, CSTRING, BPCHAR, NAME, JSON -> Message.text(bytes, 0, bytes.length);
      case BOOL -> sized(bytes, 1).get() == 0 ? 0L : 1L;
      case INT2 -> (long) sized(bytes, 2).getShort();
      case INT4 -> (long) sized(bytes, 4).getInt();
      case OID -> Integer.toUnsignedLong(sized(bytes, 4).getInt());
      case INT8 -> sized(bytes, 8).getLong();
      // By its digits, or 0.1 would become 0.10000000149.
      case FLOAT4 -> parse(type, Float.toString(sized(bytes, 4).getFloat()));
      case FLOAT8 -> notNaN(sized(bytes, 8).getDouble());
      case NUMERIC -> numeric(bytes);
      case UUID_TYPE -> new UUID(sized(bytes, 16).getLong(), sized(bytes, 16).getLong(8)) + "";
      case JSONB -> Message.text(bytes, 1, bytes.length - 1);
      case DATE -> Temporals.ofBinary(sized(bytes, 4).getInt(), SqlType.DATE);
      case TIME -> Temporals.ofBinary(sized(bytes, 8).getLong(), SqlType.TIME);
      case TIMETZ ->
          Temporals.ofBinary(sized(bytes, 12).getLong(), SqlType.TIME)
              + Temporals.zone(sized(bytes, 12).getInt(8));
      case TIMESTAMP -> Temporals.ofBinary(sized(bytes, 8).getLong(), SqlType.TIMESTAMP);
      case TIMESTAMPTZ -> Temporals.ofBinary(sized(bytes, 8).getLong(), SqlType.TIMESTAMPTZ);
      case INTERVAL -> throw new PgError("0A000", "SQLite has no type for an INTERVAL");
      default -> throw PgError.unsupported("the binary form of the type with OID " + type);
    };
  }

  /** Writes the binary form that {@link #numeric} reads. */
  static void writeNumeric(ByteBuf out, BigDecimal value) {
    int scale = Math.max(0, value.scale());
    int fraction = (scale + 3) / 4;
    String digits = value.abs().movePointRight(4 * fraction).toBigInteger().toString();
    int count = (digits.length() + 3) / 4;
    String padded = "0".repeat(4 * count - digits.length()) + digits;
    out.writeShort(count).writeShort(count - fraction - 1);
    out.writeShort(value.signum() < 0 ? 0x4000 : 0).writeShort(scale);
    for (int i = 0; i < count; i++) {
      out.writeShort(Integer.parseInt(padded, 4 * i, 4 * i + 4, 10));
    }
  }

  /** Count, weight, sign and scale, and then digits to the base of 10,000. */
  private static Object numeric(byte[] bytes) {
    int count = ByteBuffer.wrap(bytes).getChar(0);
    ByteBuffer in = sized(bytes, 8 + 2 * count);
    int sign = in.getChar(4);
    int weight = in.getShort(2);
    int scale = in.getChar(6);
    if (sign == 0xC000 || sign == 0xD000 || sign == 0xF000) {
      return parse(FLOAT8, sign == 0xC000 ? "NaN" : sign == 0xD000 ? "Infinity" : "-Infinity");
    } else if ((sign != 0 && sign != 0x4000)
        || 4 * (count + Math.abs(weight)) + scale > MAX_DIGITS) {
      throw new IllegalArgumentException("no sign, or too long");
    }
    StringBuilder digits = new StringBuilder(sign == 0 ? "0" : "-0");
    for (int i = 0; i < count; i++) {
      digits.append(String.valueOf(10_000 + in.getChar(8 + 2 * i)), 1, 5);
    }
    BigDecimal value = new BigDecimal(digits + "E" + 4 * (weight + 1 - count));
    return number(value.setScale(scale, RoundingMode.DOWN).toPlainString());
  }

  private static ByteBuffer sized(byte[] bytes, int size) {
    if (bytes.length != size) {
      throw new IllegalArgumentException("not " + size + " bytes");
    }
    return ByteBuffer.wrap(bytes);
  }
}
