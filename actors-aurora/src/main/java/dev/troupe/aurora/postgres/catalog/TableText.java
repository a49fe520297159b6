package dev.troupe.aurora.postgres.catalog;

import dev.troupe.aurora.tokens.Tokens;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Finds the clauses of a stored CREATE TABLE that no pragma tells, such as checks and collations.
 */
final class TableText {
  /**
   * A keyword with the name or the brackets behind it.
   *
   * @param column null in a constraint of the table
   * @param name given by CONSTRAINT, or null
   */
  record Clause(String keyword, String column, String name, String argument) {}

  private static final Set<String> CONSTRAINTS =
      Set.of("CONSTRAINT", "PRIMARY", "UNIQUE", "CHECK", "FOREIGN");
  private static final Set<String> KEYWORDS =
      Set.of("PRIMARY", "UNIQUE", "CHECK", "REFERENCES", "COLLATE", "AS", "NOT", "DEFAULT");

  private final List<Clause> clauses = new ArrayList<>();
  private final BitSet deferred = new BitSet();
  private final String sql;
  private final Tokens in;

  /** Views and virtual tables have no clauses. */
  TableText(String sql) {
    this.sql = sql;
    in = new Tokens(sql);
    if (in.take("CREATE", "TABLE")) {
      in.skipTo("(");
      while (in.takeAny("(", ",")) {
        readDefinition();
      }
    }
  }

  private void readDefinition() {
    String column = CONSTRAINTS.contains(keyword()) ? null : Quoting.take(in);
    String name = null;
    while (!in.atEnd() && !in.is(",") && !in.is(")")) {
      String keyword = keyword();
      if (in.take("CONSTRAINT")) {
        name = Quoting.take(in);
      } else if (in.take("DEFERRABLE", "INITIALLY", "DEFERRED")) {
        deferred.set(all("REFERENCES").size());
      } else if (KEYWORDS.contains(keyword)) {
        in.next();
        in.take("DEFERRABLE"); // behind NOT
        String argument =
            in.is("(") ? Quoting.takeBracketed(in, sql) : Quoting.unquoted(in.token());
        clauses.add(new Clause(keyword, column, name, argument));
        name = null;
      } else {
        in.skip();
      }
    }
  }

  private String keyword() {
    return in.token().toUpperCase(Locale.ROOT);
  }

  /** In the order in which they are written. */
  List<Clause> all(String keyword) {
    return clauses.stream().filter(it -> it.keyword().equals(keyword)).toList();
  }

  /** The argument of a column's clause, or null. */
  String ofColumn(String column, String keyword) {
    return all(keyword).stream()
        .filter(it -> column.equals(it.column()))
        .map(Clause::argument)
        .findFirst()
        .orElse(null);
  }

  /** Whether the foreign key at this place among {@code all("REFERENCES")} is checked at COMMIT. */
  boolean isDeferred(int foreignKey) {
    return deferred.get(foreignKey + 1);
  }
}
