package dev.troupe.aurora.engine;

import dev.troupe.aurora.tokens.Tokens;
import java.util.ArrayList;
import java.util.List;

/**
 * A statement with parameters in the place of its plain values, so that all statements of its shape
 * share one compilation, which takes longer than a short statement's run.
 *
 * <p>A literal stays wherever its text may count: in a result column, whose name it is, in ORDER
 * BY, where it numbers a column, and within a condition's expression, which an index may repeat.
 */
record Template(String sql, List<Object> values) {
  private static final int MAX_DIGITS = 18;

  /** The clauses that give up values, each at one depth of brackets and behind certain signs. */
  private enum Clause {
    OTHER(0, ""),
    WHERE(0, "="),
    SET(0, "=+-"),
    VALUES(1, "(,+-");

    final int depth;
    final String signs;

    Clause(int depth, String signs) {
      this.depth = depth;
      this.signs = signs;
    }
  }

  /** Null if the statement has no such value, or has parameters of its own. */
  static Template of(String text) {
    Tokens in = new Tokens(text);
    if (!in.isAny("SELECT", "UPDATE", "INSERT", "REPLACE", "DELETE")) {
      return null;
    }
    StringBuilder sql = new StringBuilder(text.length());
    List<Object> values = new ArrayList<>();
    Clause clause = Clause.OTHER;
    int depth = 0;
    int copied = 0;
    for (char before = ' '; !in.atEnd(); ) {
      int start = in.start();
      char first = text.charAt(start);
      if ("?:@$#".indexOf(first) >= 0 || in.is("CONFLICT")) { // its WHERE names an index
        return null;
      }
      depth += first == '(' ? 1 : first == ')' ? -1 : 0;
      clause = depth == 0 ? clause(in, clause) : clause;
      boolean isPlace = depth == clause.depth && clause.signs.indexOf(before) >= 0;
      String token = isPlace ? in.token() : "";
      Object value = isPlace ? value(token) : null;
      in.next();
      if (value != null && endsExpression(in)) {
        values.add(value);
        sql.append(text, copied, start).append('?');
        copied = start + token.length();
      }
      before = first;
    }
    return values.isEmpty()
        ? null
        : new Template(sql.append(text, copied, text.length()).toString(), values);
  }

  private static Clause clause(Tokens in, Clause before) {
    if (in.is("WHERE")) {
      return Clause.WHERE;
    } else if (in.is("SET")) {
      return Clause.SET;
    } else if (in.is("VALUES")) {
      return Clause.VALUES;
    }
    return in.isAny("SELECT", "FROM", "GROUP", "ORDER", "RETURNING") ? Clause.OTHER : before;
  }

  private static boolean endsExpression(Tokens in) {
    return in.atEnd() || in.isAny(",", ")", ";", "WHERE", "AND", "ORDER", "LIMIT", "RETURNING");
  }

  /** A whole number or a text, and null for any other token. */
  private static Object value(String token) {
    if (token.length() > 1 && token.startsWith("'") && token.endsWith("'")) {
      String text = token.substring(1, token.length() - 1);
      boolean isClosed = text.replace("''", "").indexOf('\'') < 0;
      return isClosed && text.indexOf(0) < 0 ? text.replace("''", "'") : null;
    }
    boolean isNumber = token.length() <= MAX_DIGITS;
    for (int i = 0; isNumber && i < token.length(); i++) {
      isNumber = token.charAt(i) >= '0' && token.charAt(i) <= '9';
    }
    return isNumber ? Long.valueOf(token) : null;
  }
}
