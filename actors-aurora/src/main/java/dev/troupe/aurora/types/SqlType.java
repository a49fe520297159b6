package dev.troupe.aurora.types;

import java.util.Locale;

/**
 * The type that statement and schema give a value. SQLite does not enforce it. Each kind of number
 * includes those before it. Nodes exchange the names.
 */
public enum SqlType {
  /** NULL, or a parameter about which nothing is known. */
  NONE,
  /** 0 or 1, as from a comparison. */
  BIT,
  BOOLEAN,
  INTEGER,
  REAL,
  /** Whole or not, depending on the operands' values. */
  NUMBER,
  TEXT,
  BLOB,
  DATE,
  TIME,
  TIMESTAMP,
  TIMESTAMPTZ,
  UUID,
  /** Each value has its own, as in a column without a declaration. */
  ANY;

  /** The type of a column, by rules close to SQLite's for affinity. */
  public static SqlType declared(String declaration) {
    String name = declaration.toUpperCase(Locale.ROOT);
    if (has(name, "INT")) {
      return has(name, "INTERVAL", "POINT") ? ANY : INTEGER;
    } else if (has(name, "CHAR", "TEXT", "CLOB")) {
      return TEXT;
    } else if (has(name, "BLOB", "BYTEA", "BINARY")) {
      return BLOB;
    } else if (has(name, "REAL", "FLOA", "DOUB", "NUMERIC", "DECIMAL")
        || name.matches("DEC\\b.*")) {
      return REAL;
    } else if (has(name, "TIMESTAMP", "DATETIME")) {
      return has(name, "TZ", "WITH TIME") ? TIMESTAMPTZ : TIMESTAMP;
    }
    return switch (name) {
      case "DATE" -> DATE;
      case "TIME", "TIME WITHOUT TIME ZONE" -> TIME;
      case "UUID" -> UUID;
      case "BIT", "SERIAL", "BIGSERIAL" -> INTEGER;
      default -> name.startsWith("BOOL") ? BOOLEAN : name.startsWith("TIME(") ? TIME : ANY;
    };
  }

  /** Whether a declaration is a decimal one that allows more digits than a double has. */
  public static boolean isWide(String declaration) {
    return declaration.matches("(?i)(NUMERIC|DECIMAL)(?! *\\( *(1[0-5]|[0-9]) *[,)]).*");
  }

  private static boolean has(String name, String... parts) {
    for (String part : parts) {
      if (name.contains(part)) {
        return true;
      }
    }
    return false;
  }

  /** Whether it is one of the kinds of number. */
  public boolean isNumber() {
    return compareTo(BIT) >= 0 && compareTo(NUMBER) <= 0;
  }

  /** Whether it is a date, a time or both. */
  public boolean isTemporal() {
    return compareTo(DATE) >= 0 && compareTo(TIMESTAMPTZ) <= 0;
  }

  /** The narrowest type that includes both. */
  SqlType join(SqlType other) {
    boolean ordered = this == NONE || other == NONE || (isNumber() && other.isNumber());
    if (this == other || ordered) {
      return compareTo(other) > 0 ? this : other;
    }
    return ANY;
  }
}
