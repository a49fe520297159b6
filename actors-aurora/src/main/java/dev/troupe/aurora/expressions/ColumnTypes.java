package dev.troupe.aurora.expressions;

import dev.troupe.aurora.tokens.TokenEditor;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The types that a new column may have. Where SQLite would let it hold other values than PostgreSQL
 * does, it gets a CHECK in plain SQLite, which binds every writer.
 */
public final class ColumnTypes {
  /**
   * A type, with a rule for its values.
   *
   * @param name of the constraint, which a client reads in its error
   * @param check {@code @} stands for the column, and {@code #} for the type's length
   */
  private record Listed(String declarations, String name, String check, String state) {}

  private static final String LENGTH = "( ?\\([ \\d]+\\))?";
  private static final String WHOLE = "@ = @ | 0";
  private static final String FRACTION =
      " || rtrim(substr(printf('%.6f', substr(@, ?, 7)), 2), '.0')";
  private static final String TIMESTAMP =
      "@ IS datetime(substr(@, 1, 19))" + FRACTION.replace("?", "20");

  private static final List<Listed> LIST =
      List.of(
          new Listed(
              "|ANY|TEXT|CLOB|N?VARCHAR|CHARACTER VARYING|BOOL(EAN)?|(BLOB|(VAR)?BINARY)" + LENGTH,
              "",
              "",
              ""),
          new Listed(
              "(INT|INTEGER|INT8|(BIG|TINY|MEDIUM|UNSIGNED BIG )INT)" + LENGTH,
              "not an INTEGER; write round(x) for a fraction",
              WHOLE,
              "22P02"),
          new Listed(
              "SMALLINT|INT2",
              "not a SMALLINT; write round(x) for a fraction",
              WHOLE + " AND @ BETWEEN -32768 AND 32767",
              "22003"),
          new Listed(
              "INT4",
              "not an INT4; write round(x) for a fraction",
              WHOLE + " AND @ BETWEEN -2147483648 AND 2147483647",
              "22003"),
          new Listed(
              "REAL|FLOAT8?|FLOAT ?\\( *(2[5-9]|[3-5]\\d) *\\)|DOUBLE( PRECISION)?|(NUMERIC|DECIMAL|DEC)( ?\\(.*)?",
              "not a number; write NULL for NaN, and 9e999 for Infinity",
              "@ = @ + 0",
              "22P02"),
          new Listed(
              "(N?VARCHAR|CHAR(ACTER)? VARYING) ?\\([ \\d]+\\)",
              "too long for its VARCHAR",
              "length(@) <= #",
              "22001"),
          new Listed("BYTEA", "not a BYTEA; write CAST(x AS BLOB)", "@ = CAST(@ AS BLOB)", "22P02"),
          new Listed(
              "UUID",
              "not a UUID; write its 32 digits in lower case, with hyphens",
              "@ GLOB replace('xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx', 'x', '[0-9a-f]')",
              "22P02"),
          new Listed("DATE", "not a DATE; write it as in 2024-03-01", "@ IS date(@)", "22007"),
          new Listed(
              "TIME" + LENGTH + "( WITHOUT TIME ZONE)?",
              "not a TIME; write it as in 09:00:00",
              "@ IS time(substr(@, 1, 8))" + FRACTION.replace("?", "9"),
              "22007"),
          new Listed(
              "(DATETIME|TIMESTAMP)" + LENGTH + "( WITHOUT TIME ZONE)?",
              "not a TIMESTAMP; write it as in 2024-03-01 09:00:00",
              TIMESTAMP,
              "22007"),
          new Listed(
              "TIMESTAMPTZ" + LENGTH + "|TIMESTAMP WITH TIME ZONE",
              "not a TIMESTAMPTZ; write it as in 2024-03-01 09:00:00+00:00",
              TIMESTAMP + " || '+00:00'",
              "22007"));

  /** The types of PostgreSQL whose values SQLite compares otherwise. */
  private static final Pattern FOREIGN =
      Pattern.compile(
          "(INTERVAL|TIMETZ|JSON(B|PATH)?|XML|INET|CIDR|MACADDR8?|VARBIT|POINT|LINE|LSEG|BOX|PATH|POLYGON"
              + "|CIRCLE|TS(VECTOR|QUERY)|CITEXT|HSTORE|TID|(PG_|TXID_|_|REG)\\w+|\\w+(RANGE|VECTOR))\\b.*"
              + "|TIME\\b.*WITH .*|BIT\\b.+|.*(\\[.*| ARRAY)");

  private static final String[][] INSTEAD = {
    {".*(\\[.*| ARRAY)|_.*|JSON.*", "TEXT, with SQLite's JSON functions"},
    {"INTERVAL.*", "BIGINT for its seconds, or INTEGER for its days"},
    {"MONEY", "NUMERIC(15, 2)"},
    {"TIME.*", "TIME, or TIMESTAMPTZ"},
    {"FLOAT.*", "DOUBLE PRECISION"},
    {"(N|BP)?CHAR.*", "VARCHAR(n), which adds no blanks"},
    {"(VAR)?BIT.*|OID|[XC]ID8?", "BIGINT, or BOOLEAN for one bit"},
    {".*RANGE", "two columns for its ends"},
    {".*", "TEXT"}
  };

  private ColumnTypes() {}

  private static String plain(String declaration) {
    return declaration.strip().toUpperCase(Locale.ROOT).replaceAll("\\s+", " ");
  }

  private static Optional<Listed> find(String declaration) {
    return LIST.stream().filter(it -> plain(declaration).matches(it.declarations())).findFirst();
  }

  static boolean isForeign(String declaration) {
    return FOREIGN.matcher(plain(declaration)).matches();
  }

  static void requireListed(String declaration) {
    for (int i = 0; find(declaration).isEmpty(); i++) {
      if (plain(declaration).matches(INSTEAD[i][0])) {
        throw TypedSql.refusal("a column of the type " + declaration, INSTEAD[i][1]);
      }
    }
  }

  /** The constraint for a new column; empty if its type needs none. */
  static String constraint(String column, String declaration) {
    return find(declaration)
        .filter(it -> !it.name().isEmpty())
        .map(
            it ->
                " CONSTRAINT \"%s\" CHECK (%s)"
                    .formatted(
                        it.name(),
                        it.check()
                            .replace("#", declaration.replaceAll("\\D", ""))
                            .replace("@", column)))
        .orElse("");
  }

  /** Whether a table's definition has that constraint, so that each value has one spelling. */
  static boolean isChecked(TokenEditor table, String column, String declaration) {
    String name = find(declaration).map(it -> '"' + it.name() + '"').orElse("");
    return IntStream.range(0, table.size())
        .anyMatch(
            at -> table.text(at).equals(name) && table.unquoted(at + 3).equalsIgnoreCase(column));
  }

  /** The SQLSTATE of a constraint, if it is one of these. */
  public static Optional<String> state(String constraint) {
    return LIST.stream()
        .filter(it -> !it.name().isEmpty() && it.name().equals(constraint))
        .map(Listed::state)
        .findFirst();
  }
}
