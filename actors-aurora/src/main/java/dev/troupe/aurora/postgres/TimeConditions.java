package dev.troupe.aurora.postgres;

import dev.troupe.aurora.postgres.Comparisons.Comparison;
import dev.troupe.aurora.postgres.Comparisons.Operand;
import dev.troupe.aurora.tokens.TokenEditor;
import dev.troupe.aurora.types.TimeCollation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Completes the comparisons in which an operand has a {@link TimeCollation}. No index has that
 * collation, so each also gets a range of texts that includes its times in every zone.
 */
record TimeConditions(TokenEditor tokens) {
  private static final String FROM =
      "%s COLLATE BINARY >= coalesce(datetime(%s, '-15 hours'), '') AND ";
  private static final String UNTIL =
      "%s COLLATE BINARY <= coalesce(strftime('%%FT%%T', %s, '+15 hours'), '~') AND ";

  static String completed(String sql) {
    if (!sql.contains(TimeCollation.PREFIX)) {
      return sql;
    }
    TokenEditor tokens = new TokenEditor(passedOn(new TokenEditor(sql)));
    TimeConditions conditions = new TimeConditions(tokens);
    for (Comparison it : Comparisons.of(tokens)) {
      it.operands()
          .filter(TimeConditions::isTime)
          .findFirst()
          .ifPresent(time -> conditions.complete(it, time));
    }
    return tokens.edited();
  }

  /** A subquery that selects a time by its name, as from a WITH, would lose the collation. */
  private static String passedOn(TokenEditor tokens) {
    Map<String, String> byName = new HashMap<>();
    for (int at = 0; at < tokens.size(); at++) {
      if (tokens.text(at).startsWith(TimeCollation.PREFIX) && tokens.keyword(at + 1).equals("AS")) {
        byName.put(tokens.keyword(at + 2), tokens.text(at));
      }
    }
    for (int at = 0; !byName.isEmpty() && at < tokens.size(); at++) {
      int name = at + (tokens.text(at + 2).equals(".") ? 3 : 1);
      String collation = byName.get(tokens.keyword(name));
      if (collation != null
          && tokens.text(at - 1).equals("(")
          && tokens.keyword(at).equals("SELECT")
          && tokens.keyword(name + 1).equals("FROM")) {
        tokens.replace(
            name, name, "%1$s COLLATE %2$s AS %1$s".formatted(tokens.text(name), collation));
      }
    }
    return tokens.edited();
  }

  private void complete(Comparison it, Operand time) {
    Operand left = it.left();
    String range = it.negated() ? "" : range(it);
    String condition = tokens.edited(it.first(), it.last(), Map.of());
    if ((it.operator().matches("IN|CASE") || time.isQuery()) && left.elements().isEmpty()) {
      // IN and functions go by their first operand, and a subquery does not pass its collation on.
      tokens.replace(left.first(), left.last(), "(" + text(left) + ") COLLATE " + time.collation());
      condition = tokens.edited(it.first(), it.last(), Map.of());
    } else if (it.operator().equals("=") && !range.isEmpty() && left.elements().isEmpty()) {
      // For "=" SQLite may build an index, but local times have no total order with the others.
      condition = "%s BETWEEN %2$s AND %2$s".formatted(text(left), text(it.others().get(0)));
    }
    tokens.replace(it.first(), it.last(), "(" + range + condition + ")");
  }

  private String range(Comparison it) {
    Operand left = it.left();
    return switch (it.operator()) {
      case "=" -> ordered(it.others().get(0), left) + ordered(left, it.others().get(0));
      case "IN" -> among(left, it.others().get(0).elements());
      default ->
          it.bounds().stream()
              .map(bound -> ordered(bound.small(), bound.great()))
              .collect(Collectors.joining());
    };
  }

  /** The range that follows if one operand is at most the other. Rows go by their first values. */
  private String ordered(Operand low, Operand high) {
    if (!low.elements().isEmpty() || !high.elements().isEmpty()) {
      boolean rows = !low.elements().isEmpty() && !high.elements().isEmpty();
      return rows ? ordered(low.elements().get(0), high.elements().get(0)) : "";
    } else if (isTime(low) && isColumn(high)) {
      return FROM.formatted(text(high), text(low));
    }
    return isColumn(low) && isTime(high) ? UNTIL.formatted(text(low), text(high)) : "";
  }

  private String among(Operand column, List<Operand> list) {
    if (!isColumn(column) || list.isEmpty() || !list.stream().allMatch(TimeConditions::isTime)) {
      return "";
    }
    String values =
        " FROM (VALUES (" + String.join("), (", list.stream().map(this::text).toList()) + ")))";
    return FROM.formatted(text(column), "(SELECT min(coalesce(datetime(column1), ''))" + values)
        + UNTIL.formatted(text(column), "(SELECT max(coalesce(datetime(column1), '~'))" + values);
  }

  private boolean isColumn(Operand it) {
    return tokens.text(it.first()).matches("[\\p{L}_\"`\\[].*")
        && it.last() == it.first() + (tokens.text(it.first() + 1).equals(".") ? 2 : 0);
  }

  private static boolean isTime(Operand it) {
    return it.collation().startsWith(TimeCollation.PREFIX);
  }

  private String text(Operand it) {
    return tokens.edited(it.first(), it.last(), Map.of());
  }
}
