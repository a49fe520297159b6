package dev.troupe.aurora.expressions;

import dev.troupe.aurora.tokens.TokenEditor;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Keeps the index of a query for the first or last times of an unchecked column. Their order is not
 * that of the texts, but they lie within two days of the rows that the texts' order would give.
 *
 * @param from the clause with its keyword
 * @param where the clause with its keyword, or an empty range behind FROM's
 */
record FirstRows(Source in, Scope scope, Term from, Term where) {
  private static final Pattern NEEDS_ALL_ROWS =
      Pattern.compile(
          "OVER|DISTINCT|RANDOM\\w*|COUNT|SUM|TOTAL|AVG|MIN|MAX|\\w*GROUP_\\w+|STRING_AGG");

  /** Narrows the SELECT that begins at this token and has just been read, if it is of that kind. */
  void narrow(int select, List<Term> limits) {
    TokenEditor tokens = in.tokens;
    List<Integer> calls =
        IntStream.range(select, in.at)
            .filter(
                at ->
                    at < from.first()
                        || at > where.last()
                        || tokens.keyword(at).startsWith("RANDOM"))
            .filter(at -> NEEDS_ALL_ROWS.matcher(tokens.keyword(at)).matches())
            .filter(
                at ->
                    tokens.text(at + 1).equals("(") || tokens.keyword(at).matches("OVER|DISTINCT"))
            .boxed()
            .toList();
    int behind = where.last() + 1;
    if (calls.isEmpty() && !limits.isEmpty() && tokens.keyword(behind).equals("ORDER")) {
      String next = tokens.keyword(end(behind + 2) + 1);
      if (next.matches("ASC|DESC|NULLS|LIMIT|,")) {
        narrow(
            behind + 2,
            next.equals("DESC"),
            limits.stream().map(it -> "(" + in.text(it) + ")").toList());
      }
    } else if (calls.size() == 1
        && behind == in.at
        && tokens.keyword(calls.get(0)).matches("MIN|MAX")) {
      int column = calls.get(0) + 2;
      boolean own =
          IntStream.range(select + 1, from.first())
              .noneMatch(at -> tokens.keyword(at).matches("SELECT|FILTER"));
      if (own && tokens.text(end(column) + 1).equals(")")) {
        narrow(column, tokens.keyword(calls.get(0)).equals("MAX"), List.of("0"));
      }
    }
  }

  private void narrow(int column, boolean last, List<String> counts) {
    int end = end(column);
    String table = end == column ? "" : in.tokens.unquoted(column).toUpperCase(Locale.ROOT);
    String name = in.tokens.unquoted(end);
    Type type = Scope.find(scope.all(table), name).orElse(Type.of(Kind.OTHER));
    if (!type.isStored()
        || !type.hasSpellings()
        || type.kind().compareTo(Kind.TIMESTAMP) < 0
        || (table.isEmpty() && isAlias(name))) {
      return;
    }
    String key = in.tokens.written(column, end);
    String condition =
        where.last() < where.first() ? "1" : in.text(where).substring("WHERE".length());
    String rows = "%s WHERE (%s) AND ".formatted(in.text(from), condition);
    String edge =
        "(SELECT %1$s %2$s%1$s NOTNULL AND min(0, %3$s) = 0 ORDER BY 1 %4$s LIMIT 1 OFFSET %5$s)"
            .formatted(
                key,
                rows,
                String.join(", ", counts),
                last ? "DESC" : "",
                String.join(" + ", counts));
    String range =
        (last ? "coalesce(%s, -9e999) AND x'ff'" : "-9e999 AND coalesce(%s, x'ff')")
            .formatted(Functions.call(last ? "DAYS_BEFORE" : "DAYS_AFTER", edge, 0));
    in.replace(
        new Term(type, from.first(), where.last()),
        rows + "(%1$s BETWEEN %2$s OR %1$s ISNULL)".formatted(key, range));
  }

  /** ORDER BY prefers a result of that name, which may be another value. */
  private boolean isAlias(String name) {
    return scope.results.stream()
            .filter(it -> it.name().equalsIgnoreCase(name) && it.value().first() >= 0)
            .anyMatch(
                it ->
                    end(it.value().first()) != it.value().last()
                        || !in.tokens.unquoted(it.value().last()).equalsIgnoreCase(name))
        || scope.all("").stream().filter(it -> it.name().equalsIgnoreCase(name)).count() > 1;
  }

  private int end(int column) {
    return in.tokens.text(column + 1).equals(".") ? column + 2 : column;
  }
}
