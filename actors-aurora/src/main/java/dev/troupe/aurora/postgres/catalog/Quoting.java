package dev.troupe.aurora.postgres.catalog;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.tokens.Tokens;

/** Takes names and texts out of their quotes, and puts them into quotes. */
public final class Quoting {
  private Quoting() {}

  /**
   * Passes a word, a quoted name or a literal, also one like {@code E'\t'}, and returns its text.
   */
  public static String take(Tokens in) {
    String token = in.token();
    in.next();
    if (!token.equalsIgnoreCase("E") || !in.token().startsWith("'")) {
      return unquoted(token);
    }
    try {
      return take(in).translateEscapes();
    } catch (IllegalArgumentException e) {
      throw new SqlException(SqlException.Reason.REFUSED, e.getMessage());
    }
  }

  static String unquoted(String token) {
    if (token.length() < 2 || "'\"`[".indexOf(token.charAt(0)) < 0) {
      return token;
    }
    String quote = token.substring(token.length() - 1);
    return token.substring(1, token.length() - 1).replace(quote + quote, quote);
  }

  /** Passes a pair of brackets in this text, and returns what lies between them. */
  public static String takeBracketed(Tokens in, String text) {
    in.take("(");
    int from = in.start();
    while (!in.atEnd() && !in.is(")")) {
      in.skip();
    }
    String inner = text.substring(from, in.start()).strip();
    in.take(")");
    return inner;
  }

  /** For SQLite, which would take an unknown name in double quotes for a text. */
  public static String name(String name) {
    return '`' + name.replace("`", "``") + '`';
  }

  /** For a reader. */
  static String shown(String name) {
    return name.matches("[a-z_][a-z_0-9]*") ? name : '"' + name.replace("\"", "\"\"") + '"';
  }

  static String literal(String text) {
    return "'" + text.replace("'", "''") + "'";
  }
}
