package dev.troupe.aurora.expressions;

import java.util.Comparator;
import java.util.List;

/** The kind of an expression's value. Of two numbers or two times, the later kind includes both. */
enum Kind {
  NULL,
  /** A quoted literal or an undeclared parameter, which takes the type that it meets. */
  UNKNOWN,
  INTEGER,
  /** A number such as {@code n * 0.1}, which is SQLite's until it meets a numeric. */
  FRACTION,
  OTHER,
  TEXT,
  /** A checked column, whose texts are in lower case. */
  UUID,
  /** A checked column, which has no texts. */
  BYTEA,
  /**
   * A column of SQLite's own CREATE TABLE AS, whose original may have been a date or a numeric.
   * Only its numbers can be calculated with.
   */
  COPIED,
  NUMERIC,
  REAL,
  TIME,
  DATE,
  TIMESTAMP,
  TIMESTAMPTZ,
  /** Any other type of PostgreSQL, such as INTERVAL. Its values are only passed on. */
  FOREIGN;

  boolean isTemporal() {
    return compareTo(TIME) >= 0 && this != FOREIGN;
  }

  /** Whether only a column with its constraint has this kind. */
  boolean isChecked() {
    return this == UUID || this == BYTEA;
  }

  boolean isNumber() {
    return this == INTEGER || this == FRACTION || this == NUMERIC || this == REAL;
  }

  /** Whether only the listed operations take it. */
  boolean isGuarded() {
    return this == NUMERIC || this == FOREIGN || isTemporal();
  }

  static Kind widest(List<Term> terms) {
    return terms.stream().map(Term::kind).max(Comparator.naturalOrder()).orElse(NULL);
  }
}
