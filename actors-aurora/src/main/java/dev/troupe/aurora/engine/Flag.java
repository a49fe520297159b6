package dev.troupe.aurora.engine;

import java.util.Locale;

/**
 * The pragmas that each session has for itself. Their bits travel between nodes, so append only.
 */
public enum Flag {
  FOREIGN_KEYS,
  DEFER_FOREIGN_KEYS,
  RECURSIVE_TRIGGERS,
  CASE_SENSITIVE_LIKE,
  LEGACY_ALTER_TABLE,
  IGNORE_CHECK_CONSTRAINTS,
  REVERSE_UNORDERED_SELECTS,
  QUERY_ONLY;

  /** Its place in {@link Variables#flags}. */
  @SuppressWarnings("EnumOrdinal")
  public int bit() {
    return 1 << ordinal();
  }

  /** Its name in SQL. */
  public String pragma() {
    return name().toLowerCase(Locale.ROOT);
  }
}
