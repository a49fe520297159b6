package dev.troupe.aurora.postgres;

import dev.troupe.aurora.expressions.Declarations;
import dev.troupe.aurora.expressions.Functions;
import dev.troupe.aurora.postgres.values.Parameters;
import dev.troupe.aurora.postgres.values.Temporals;
import dev.troupe.aurora.postgres.wire.PgError;
import dev.troupe.aurora.tokens.TokenEditor;
import dev.troupe.aurora.types.SqlType;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Translates {@code ::type} behind a literal or a parameter, which is how drivers write values.
 * Other casts are refused, because SQLite's round and fail differently. A CAST of such a value is
 * translated too where SQLite lacks the type, and of any other it is refused: it would make 2024 of
 * a date.
 */
final class Casts {
  private static final Set<String> FURTHER_WORDS =
      Set.of("PRECISION", "VARYING", "WITH", "WITHOUT", "TIME", "ZONE");

  private static final String FOREIGN = "(DATE|TIME|INTERVAL|BOOL|UUID|BYTEA|JSON)";
  private static final Pattern SIGN =
      Pattern.compile("(?i)::|(DATE|TIME|STAMP|TZ|INTERVAL)\\s*+'|AS\\s++" + FOREIGN);

  private final Map<Integer, SqlType> parameters = new HashMap<>();
  private final TokenEditor tokens;

  private Casts(String sql) {
    tokens = new TokenEditor(sql);
    for (int at = 0; at < tokens.size(); at++) {
      if (tokens.text(at).equals("::")) {
        translate(at);
      } else if (tokens.keyword(at).equals("CAST") && tokens.text(at + 1).equals("(")) {
        translateCall(at);
      } else if (tokens.text(at + 1).startsWith("'")
          && tokens.text(at + 1).matches("'-?\\d.*")
          && tokens.keyword(at).matches("DATE|TIME(STAMP)?(TZ)?|INTERVAL")) {
        throw new PgError(
            "42601",
            "SQLite takes no type before a literal; write '2024-03-01'::date, or date(x, '+7 days') for an interval");
      }
    }
  }

  static String translated(String sql) {
    return SIGN.matcher(sql).find() ? new Casts(sql).tokens.edited() : sql;
  }

  /** The types to which parameters are cast, by their numbers. */
  static Map<Integer, SqlType> ofParameters(String sql) {
    return SIGN.matcher(sql).find() ? new Casts(sql).parameters : Map.of();
  }

  private void translate(int at) {
    int last = at + 1;
    StringBuilder name = new StringBuilder(tokens.keyword(last));
    while (FURTHER_WORDS.contains(tokens.keyword(last + 1))) {
      name.append(' ').append(tokens.keyword(++last));
    }
    if (tokens.text(last + 1).equals("(") || tokens.text(last + 1).startsWith("[")) {
      throw new PgError(
          "0A000",
          ":: takes no array and no type with a length; write the bare type, or CAST(x AS NUMERIC(10, 2))");
    }
    SqlType type = type(name.toString());
    tokens.replace(at - 1, last, operand(at - 1, type));
  }

  private void translateCall(int at) {
    int end = tokens.behind(at + 1) - 1;
    int as = at + 2;
    while (as < end && !tokens.keyword(as).equals("AS")) {
      as = tokens.behind(as);
    }
    String name =
        IntStream.range(as + 1, end).mapToObj(tokens::keyword).collect(Collectors.joining(" "));
    if (!name.matches(FOREIGN + ".*") || name.endsWith(Declarations.AS_TEXT)) {
      return;
    }
    boolean isValue =
        tokens.parameter(at + 2) > 0 || tokens.keyword(at + 2).matches("(?s)'.*|NULL");
    if (isValue && as == at + 3 && !name.contains("(")) {
      SqlType type = type(name);
      tokens.replace(at, end, operand(at + 2, type));
    } else if (!name.startsWith("BOOL")) {
      throw new PgError(
          "0A000",
          "SQLite has no type %s, and would make a number of the value; write date(), time(), datetime() or json(), or CAST it AS TEXT or AS BLOB"
              .formatted(name));
    }
  }

  private static SqlType type(String name) {
    return switch (name) {
      case "INT", "INT2", "INT4", "INT8", "INTEGER", "SMALLINT", "BIGINT" -> SqlType.INTEGER;
      case "NUMERIC", "DECIMAL" -> SqlType.NUMBER;
      case "JSON", "JSONB" -> SqlType.TEXT;
      default -> {
        SqlType type = SqlType.declared(name);
        if (type == SqlType.ANY || type == SqlType.INTEGER) {
          throw new PgError("0A000", "SQLite has no type for ::" + name);
        }
        yield type;
      }
    };
  }

  private String operand(int at, SqlType type) {
    String token = tokens.text(at);
    if (tokens.parameter(at) > 0) {
      if (parameters.computeIfAbsent(tokens.parameter(at), it -> type) != type) {
        throw new PgError("42P08", "the parameter " + token + " is cast to two types");
      }
      return type == SqlType.UUID ? token : cast(token, type);
    } else if (tokens.keyword(at).equals("NULL")) {
      return typed(token, type);
    } else if (token.startsWith("'") && !tokens.keyword(at - 1).matches("[EX]")) {
      String text = tokens.unquoted(at);
      boolean keepsDigits = type == SqlType.NUMBER && text.matches("-?\\d+\\.\\d+");
      String own = type == SqlType.UUID ? Functions.uuid(text) : text;
      return typed(keepsDigits ? text : literal(value(own, type)), type);
    } else if (token.matches("[0-9]+") && !tokens.text(at - 1).equals(".")) {
      return typed(literal(value(token, type)), type);
    }
    throw new PgError(
        "0A000", ":: casts only a quoted literal or a parameter; write CAST(expression AS type)");
  }

  /** Keeps the type of a literal where the engine's checks need it. */
  private static String typed(String literal, SqlType type) {
    return type.isTemporal() || type == SqlType.NUMBER || type == SqlType.REAL
        ? "(" + cast(literal, type) + ")"
        : literal;
  }

  private static String cast(String value, SqlType type) {
    return "CAST(" + value + " AS " + affinity(type) + ")";
  }

  private static String affinity(SqlType type) {
    return switch (type) {
      case INTEGER, REAL, BLOB -> type.name();
      case BOOLEAN -> "INTEGER";
      case NUMBER -> "NUMERIC";
      default -> type.isTemporal() ? type + Declarations.AS_TEXT : "TEXT";
    };
  }

  /** Fails if the text is not of the type. */
  static Object value(String text, SqlType type) {
    return switch (type) {
      case BOOLEAN -> Parameters.ofText(Parameters.BOOL, text);
      case INTEGER -> Parameters.ofText(Parameters.INT8, text);
      case REAL -> Parameters.ofText(Parameters.FLOAT8, text);
      case NUMBER -> Parameters.ofText(Parameters.NUMERIC, text);
      case BLOB -> Parameters.ofText(Parameters.BYTEA, text);
      default -> type.isTemporal() ? Temporals.convert(text, type) : text;
    };
  }

  static String literal(Object value) {
    if (value instanceof byte[] bytes) {
      return "x'" + HexFormat.of().formatHex(bytes) + "'";
    }
    return value instanceof String text
        ? "'" + text.replace("'", "''") + "'"
        : value.toString().replace("Infinity", "9e999");
  }
}
