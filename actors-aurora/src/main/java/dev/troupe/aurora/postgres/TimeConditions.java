package dev.troupe.aurora.postgres;

import dev.troupe.aurora.types.TimeCollation;
import java.util.List;

/**
 * Completes the conditions in which an operand has a {@link TimeCollation}. No index has that
 * collation, so each also gets a range of texts that includes its times in every zone.
 */
final class TimeConditions {
  private static final String FROM =
      "%s COLLATE BINARY >= coalesce(datetime(%s, '-15 hours'), '') AND ";
  private static final String UNTIL =
      "%s COLLATE BINARY <= coalesce(strftime('%%FT%%T', %s, '+15 hours'), '~') AND ";
  private static final String BEHIND_CONDITION =
      "|\\)|AND|OR|ORDER|GROUP|LIMIT|RETURNING|WHERE|UNION|JOIN|LEFT|INNER";

  private final TokenEditor tokens;

  private TimeConditions(String sql) {
    tokens = new TokenEditor(sql);
    for (int at = 0; at < tokens.size(); at++) {
      if (tokens.keyword(at).equals("IN") && tokens.text(at + 1).equals("(")) {
        collateLeftOperand(at);
      } else if (tokens.keyword(at - 1).matches("WHERE|AND|OR|ON|\\(")) {
        addRange(at);
      }
    }
  }

  static String completed(String sql) {
    return sql.contains(TimeCollation.PREFIX) ? new TimeConditions(sql).tokens.edited() : sql;
  }

  /** IN ignores the collations of its list. */
  private void collateLeftOperand(int in) {
    int at = tokens.keyword(in - 1).equals("NOT") ? in - 1 : in;
    tokens.elements(in + 1).stream()
        .filter(this::isTime)
        .findFirst()
        .ifPresent(it -> prepend(at, "COLLATE " + tokens.text(end(it) - 1) + " "));
  }

  private void addRange(int left) {
    String operator = tokens.keyword(end(left));
    int right = end(left) + 1;
    int last = operator.equals("BETWEEN") ? end(right) + 1 : right;
    if (!tokens.keyword(end(last)).matches(BEHIND_CONDITION)) {
      return;
    }
    switch (operator) {
      case ">", ">=" -> prepend(left, ordered(right, left));
      case "<", "<=" -> prepend(left, ordered(left, right));
      case "BETWEEN" ->
          prepend(
              left,
              tokens.keyword(last - 1).equals("AND")
                  ? ordered(right, left) + ordered(left, last)
                  : "");
      case "IN" ->
          prepend(left, tokens.text(right).equals("(") ? among(left, tokens.elements(right)) : "");
      case "=", "==" -> prepend(left, ordered(right, left) + ordered(left, right));
      default -> {}
    }
    if (operator.equals("=") && isColumn(left) && isTime(right)) {
      // For "=" SQLite may build an index, but local times have no total order with the others.
      tokens.replace(right - 1, right - 1, "BETWEEN " + text(right) + " AND");
    }
  }

  /** The range that follows if one operand is at most the other. Rows go by their first values. */
  private String ordered(int low, int high) {
    if (isRow(low) && isRow(high)) {
      return ordered(low + 1, high + 1);
    } else if (isTime(low) && isColumn(high)) {
      return FROM.formatted(text(high), text(low));
    }
    return isColumn(low) && isTime(high) ? UNTIL.formatted(text(low), text(high)) : "";
  }

  private String among(int column, List<Integer> list) {
    if (!isColumn(column)
        || !list.stream().allMatch(it -> isTime(it) && tokens.text(end(it)).matches("[,)]"))) {
      return "";
    }
    String values =
        " FROM (VALUES (" + String.join("), (", list.stream().map(this::text).toList()) + ")))";
    return FROM.formatted(text(column), "(SELECT min(coalesce(datetime(column1), ''))" + values)
        + UNTIL.formatted(text(column), "(SELECT max(coalesce(datetime(column1), '~'))" + values);
  }

  /** The token behind a name, a constant, a call or a row, with its collation. */
  private int end(int operand) {
    int at = tokens.behind(operand);
    at =
        tokens.text(at).equals(".") ? at + 2 : tokens.text(at).equals("(") ? tokens.behind(at) : at;
    return tokens.keyword(at).equals("COLLATE") ? at + 2 : at;
  }

  private boolean isRow(int at) {
    return tokens.text(at).equals("(") && tokens.text(end(at + 1)).equals(",");
  }

  private boolean isColumn(int at) {
    return tokens.text(at).matches("[\\p{L}_\"`\\[].*")
        && end(at) == at + (tokens.text(at + 1).equals(".") ? 3 : 1);
  }

  private boolean isTime(int at) {
    return tokens.text(end(at) - 1).startsWith(TimeCollation.PREFIX);
  }

  private String text(int operand) {
    return tokens.text(operand, end(operand) - 1);
  }

  private void prepend(int at, String text) {
    if (!text.isEmpty()) {
      tokens.replace(at, at, text + tokens.text(at));
    }
  }
}
