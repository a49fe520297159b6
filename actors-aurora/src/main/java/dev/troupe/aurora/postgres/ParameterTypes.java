package dev.troupe.aurora.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.aurora.types.Signature;
import dev.troupe.aurora.types.SqlType;
import dev.troupe.aurora.types.TimeCollation;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads a statement's arguments by the types that the client has named, or else by its signature.
 */
final class ParameterTypes {
  private static final int UNKNOWN = 705;
  private static final int LONGEST_KEY = 4 << 10;
  private static final Pattern NUMBER =
      Pattern.compile("[-+]?(([0-9]++\\.?+[0-9]*+|\\.[0-9]++)([eE][-+]?[0-9]++)?|Infinity|NaN)");

  /** Numbers that SQLite writes in just this way again, if it stores them as text. */
  private static final Pattern PLAIN_NUMBER =
      Pattern.compile(
          "0|-?[1-9][0-9]{0,17}|-?(?=.{3,16}$)(?!0\\.0000)(0|[1-9][0-9]*)\\.[0-9]*[1-9]");

  /** The further ways in which JavaScript writes a number. */
  private static final Pattern FRACTION =
      Pattern.compile(
          "-?(0\\.0{0,5}[0-9]{0,16}[1-9]|(?=.{3,18}$)[1-9][0-9]*\\.[0-9]*[1-9]|[1-9](\\.[0-9]{1,16})?e[-+][0-9]{1,3})");

  private final int[] named;
  private final Map<Integer, SqlType> casts;
  private final Signature signature;
  private final Driver driver;
  private final boolean namesNumbers;
  private final boolean postgresTypes;
  private final Supplier<TimeCollation> storedZone;

  /** Null until the client has asked. */
  private int[] told;

  /**
   * @param namesNumbers whether the client leaves only strings without a type
   * @param storedZone how the session reads a stored time without a zone
   */
  ParameterTypes(
      int[] named,
      boolean namesNumbers,
      Map<Integer, SqlType> casts,
      Signature signature,
      Driver driver,
      boolean postgresTypes,
      Supplier<TimeCollation> storedZone) {
    this.storedZone = storedZone;
    this.postgresTypes = postgresTypes;
    this.named =
        Arrays.stream(named).map(it -> it == UNKNOWN ? Parameters.UNSPECIFIED : it).toArray();
    this.namesNumbers = namesNumbers;
    this.casts = casts;
    this.signature = signature;
    this.driver = driver;
  }

  /** Whether a value of this named type depends on the signature. */
  static boolean needsSignature(int oid) {
    return switch (oid) {
      case Parameters.UNSPECIFIED,
          UNKNOWN,
          Parameters.NUMERIC,
          Parameters.TIMESTAMP,
          Parameters.TIMESTAMPTZ,
          Parameters.TIMETZ ->
          true;
      default -> false;
    };
  }

  int count() {
    return named.length;
  }

  /** The types for ParameterDescription, in which the client sends its values from now on. */
  int[] describe() {
    told =
        IntStream.range(0, count())
            .map(i -> named[i] == Parameters.UNSPECIFIED ? oid(i) : named[i])
            .toArray();
    return told;
  }

  private SqlType expected(int index) {
    return casts.getOrDefault(index + 1, signature.parameter(index).type());
  }

  /** Told int8, asyncpg would cut 2.5 to 2. Told bool, postgres.js would send 1 as false. */
  private int oid(int index) {
    SqlType type = expected(index);
    boolean open =
        type == SqlType.ANY || (type == SqlType.NONE && !signature.parameters().isEmpty());
    if (open && driver == Driver.POSTGRES_JS) {
      return Parameters.JSON;
    } else if (type.isNumber() && driver == Driver.ASYNCPG) {
      return Parameters.NUMERIC;
    } else if (type == SqlType.BOOLEAN && driver != Driver.PGJDBC) {
      return Parameters.INT8;
    }
    ColumnType known = ColumnType.of(type, postgresTypes);
    return known == null ? Parameters.TEXT : known.oid;
  }

  /** The clause with which an argument is compared as a time; empty unless it is a timestamp. */
  String collation(int index, List<Object> forms) {
    SqlType expected = expected(index);
    int oid = named[index];
    if (!expected.isTemporal()
        || casts.containsKey(index + 1)
        || !needsSignature(oid)
        || !(forms.get(0) instanceof String text)) {
      return "";
    }
    Matcher form = TimeCollation.FORM.matcher(text);
    if (!form.matches() || form.group("date") == null || form.group("time") == null) {
      return "";
    }
    if (form.group("zone") == null) {
      boolean dropped = oid == Parameters.UNSPECIFIED && forms.size() > 1;
      boolean utc =
          (postgresTypes && expected != SqlType.DATE)
              || (expected == SqlType.TIMESTAMPTZ && driver != Driver.PGJDBC);
      return (dropped
              ? storedZone.get()
              : utc ? TimeCollation.TROUPE_TIME_UTC : TimeCollation.TROUPE_TIME_LOCAL)
          .clause();
    }
    // PostgreSQL reads a time without a zone in the session's, which only pgjdbc sets.
    boolean utc =
        expected == SqlType.TIMESTAMPTZ
            || signature.parameter(index).meetsUtc()
            || (oid == Parameters.TIMESTAMPTZ && driver != Driver.PGJDBC);
    if (utc) {
      return TimeCollation.TROUPE_TIME_UTC.clause();
    }
    boolean isDay = expected == SqlType.DATE && storedZone.get() == TimeCollation.TROUPE_TIME_UTC;
    return (isDay ? TimeCollation.TROUPE_TIME_LOCAL : storedZone.get()).clause();
  }

  /** Whether an argument has both forms, and meets a value without a type. */
  boolean isTextOrNumber(int index, List<Object> forms) {
    return forms.size() == 2
        && expected(index) == SqlType.ANY
        && forms.stream().anyMatch(Number.class::isInstance);
  }

  /** Whether the client would have marked a number as one. */
  boolean isString(int index) {
    return driver == Driver.PGJDBC || (namesNumbers && told == null) || isJson(index);
  }

  private boolean isJson(int index) {
    return told != null && told[index] == Parameters.JSON && named[index] != Parameters.JSON;
  }

  /** An argument's forms, as {@link Binding} takes them. The bytes of NULL are null. */
  List<Object> read(int index, boolean binary, byte[] bytes) {
    if (bytes == null) {
      return Collections.singletonList(null);
    }
    List<Object> forms = forms(index, binary, bytes);
    // Drivers send 2.0 as 2, and a DECIMAL column stores 5.00 as 5.
    boolean fraction =
        named[index] == Parameters.UNSPECIFIED
            && expected(index) == SqlType.REAL
            && signature.parameter(index).divides();
    return fraction && forms.get(0) instanceof Long whole ? List.of(whole.doubleValue()) : forms;
  }

  private List<Object> forms(int index, boolean binary, byte[] bytes) {
    SqlType expected = expected(index);
    int oid = told != null && (binary || expected == SqlType.BLOB) ? told[index] : named[index];
    Object value = Parameters.decode(oid, binary, bytes);
    if (!(value instanceof String text)) {
      return value instanceof byte[] blob && oid != named[index] ? asBlob(blob) : List.of(value);
    } else if (isJson(index)) {
      return JsonArgument.forms(text, string -> withoutType(index, string));
    } else if (casts.containsKey(index + 1)) {
      return List.of(Casts.value(text, expected));
    } else if (oid == Parameters.NUMERIC && expected.isNumber()) {
      return List.of(number(text));
    }
    boolean untyped = oid == Parameters.UNSPECIFIED;
    boolean temporal =
        Parameters.isTemporal(oid)
            || (untyped && (driver == Driver.PGJDBC || expected.isTemporal()));
    boolean dropsZone =
        untyped
            && postgresTypes
            && expected == SqlType.TIMESTAMP
            && storedZone.get() != TimeCollation.TROUPE_TIME_UTC;
    List<Object> forms =
        temporal ? Temporals.forms(text, dropsZone ? Parameters.TIMESTAMP : oid) : List.of(text);
    if (!untyped || forms.size() > 1 || expected == SqlType.TEXT) {
      return forms;
    }
    return expected.isNumber() ? asNumber(text, expected) : withoutType(index, text);
  }

  /** Earlier releases described such a parameter as text, and stored a string as one. */
  private static List<Object> asBlob(byte[] blob) {
    String text = new String(blob, 0, Math.min(blob.length, LONGEST_KEY), UTF_8);
    return Arrays.equals(text.getBytes(UTF_8), blob) ? List.of(blob, text) : List.of(blob);
  }

  /** As in SQLite, a text that is no number stays text. */
  private static List<Object> asNumber(String text, SqlType expected) {
    if (isDigits(text) || NUMBER.matcher(text).matches()) {
      return List.of(number(text));
    }
    boolean truth = text.matches(expected == SqlType.BOOLEAN ? "(?i)true|false|t|f" : "true|false");
    return truth ? List.of(Parameters.ofText(Parameters.BOOL, text), text) : List.of(text);
  }

  /** The usual case, which is not worth a regular expression. */
  private static boolean isDigits(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < '0' || text.charAt(i) > '9') {
        return false;
      }
    }
    return !text.isEmpty();
  }

  static Object number(String text) {
    try {
      return Long.valueOf(text);
    } catch (NumberFormatException notWhole) {
      return Parameters.ofText(Parameters.FLOAT8, text);
    }
  }

  /** The statement does not tell 7 from "7". {@link TypeGuards} keeps them from both counting. */
  private List<Object> withoutType(int index, String text) {
    if (told != null && !isJson(index) && text.indexOf(0xFFFD) >= 0) {
      throw new PgError(
          "42P18",
          "$%s has no type, and seems to be bytes that were sent as text; CAST it to BLOB or TEXT"
              .formatted(index + 1));
    }
    boolean isString = isString(index);
    boolean meetsAny = expected(index) != SqlType.NONE;
    if (PLAIN_NUMBER.matcher(text).matches() || (meetsAny && FRACTION.matcher(text).matches())) {
      List<Object> both = isString ? List.of(text, number(text)) : List.of(number(text), text);
      return meetsAny ? both : both.subList(0, 1);
    }
    boolean truth = meetsAny && !isString && text.matches("true|false");
    return truth ? List.of(text, Parameters.ofText(Parameters.BOOL, text)) : List.of(text);
  }
}
