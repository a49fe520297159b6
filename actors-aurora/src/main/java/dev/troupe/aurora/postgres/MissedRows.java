package dev.troupe.aurora.postgres;

import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.postgres.Comparisons.Comparison;
import dev.troupe.aurora.postgres.Comparisons.Operand;
import dev.troupe.aurora.postgres.values.Reading;
import dev.troupe.aurora.postgres.wire.PgError;
import dev.troupe.aurora.tokens.TokenEditor;
import dev.troupe.aurora.tokens.Tokens;
import dev.troupe.aurora.types.SqlType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses a new trigger or unique index that compares a column with a text such as 'true', if rows
 * or the column's default have that value converted. The schema keeps its text, and would miss
 * them.
 */
record MissedRows(SqlSession session, Steps steps) {
  private static final String QUERY =
      "SELECT 1 FROM pragma_table_info(%1$s) WHERE name = %2$s COLLATE NOCASE AND (dflt_value = %3$s"
          + " OR EXISTS (SELECT 1 FROM %1$s AS t WHERE +t.%2$s = %4$s))"
          + " AND NOT EXISTS (SELECT 1 FROM sqlite_schema WHERE name = %5$s COLLATE NOCASE)";

  void refuse(Command.Sql sql) {
    if (!sql.tag().equals("CREATE TRIGGER")
        && !(sql.tag().equals("CREATE INDEX") && isUnique(sql))) {
      return;
    }
    TokenEditor tokens = new TokenEditor(sql.statements().get(0));
    for (Comparison it : Comparisons.of(tokens)) {
      it.operands()
          .filter(side -> side.values().isEmpty() && side.last() - side.first() <= 2)
          .forEach(column -> texts(it).forEach(text -> check(tokens, column.last(), text)));
    }
  }

  /** Another index changes no answer. */
  private static boolean isUnique(Command.Sql sql) {
    return new Tokens(sql.statements().get(0)).take("CREATE", "UNIQUE");
  }

  /** The value that a column of its type stores for a text, if that is another. */
  private static Optional<Object> converted(String text) {
    if (Reading.BOOLEAN.matcher(text).matches()) {
      return Optional.of(Casts.value(text, SqlType.BOOLEAN));
    } else if (text.matches("\\\\x(\\p{XDigit}{2})*+")) {
      return Optional.of(Casts.value(text, SqlType.BLOB));
    }
    return Optional.empty();
  }

  private static Stream<Integer> texts(Comparison it) {
    return it.operands().map(Operand::values).flatMap(List::stream);
  }

  private void check(TokenEditor tokens, int column, int literal) {
    int on = tokens.find("ON");
    int exists = tokens.find("EXISTS");
    Optional<String> value = converted(tokens.unquoted(literal)).map(Casts::literal);
    if (value.isEmpty()) {
      return;
    }
    String query =
        QUERY.formatted(
            Casts.literal(tokens.unquoted(tokens.text(on + 2).equals(".") ? on + 3 : on + 1)),
            Casts.literal(tokens.unquoted(column)),
            Casts.literal(value.get()),
            value.get(),
            Casts.literal(exists < on ? tokens.unquoted(exists + 1) : ""));
    String why =
        "%s has %s where this looks for the text %s; write the former, or CAST it AS TEXT"
            .formatted(tokens.text(column), value.get(), tokens.text(literal));
    steps.next(
        () ->
            steps.await(
                session
                    .execute(query)
                    .thenApply(found -> found.rows().stream().findAny())
                    .exceptionally(Preparer::unlessMistaken),
                missed -> {
                  if (missed.isPresent()) {
                    throw new PgError("42P18", why);
                  }
                }));
  }
}
