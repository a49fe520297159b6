package dev.troupe.aurora.expressions;

import dev.troupe.aurora.types.SqlType;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The type of a column or an expression.
 *
 * @param precision the digits that a declaration allows, or 0
 * @param scale the digits behind the point, {@link #OPEN} or {@link #ENDLESS}
 */
record Type(Kind kind, int precision, int scale, Origin origin) {
  /** The scale that only the value shows. */
  static final int OPEN = -1;

  /** The scale of a quotient, which has more digits than a double. */
  static final int ENDLESS = -2;

  private static final Pattern DECIMAL =
      Pattern.compile(
          "(?i)(?:NUMERIC|DECIMAL|DEC)\\b\\s*(?:\\(\\s*(\\d{1,4})\\s*(?:,\\s*(\\d{1,4})\\s*)?\\))?");

  enum Origin {
    COLUMN,
    /** A column whose default is SQLite's clock, which is in UTC. */
    UTC_COLUMN,
    /** A TIMETZ column, whose texts lie in no order. */
    ZONED_COLUMN,
    /** A double that was calculated from a numeric. */
    NUMERIC,
    /** One of SQLite's date functions, which has a single spelling for each value. */
    FUNCTION,
    /** A choice among numbers, of which some may have a smaller scale. */
    CHOICE,
    OTHER
  }

  static Type of(Kind kind) {
    return of(kind, kind == Kind.INTEGER || kind == Kind.NULL ? 0 : OPEN);
  }

  static Type of(Kind kind, int scale) {
    return new Type(kind, 0, scale, Origin.OTHER);
  }

  /** The type of a cast or of a new column. */
  static Type requested(String declaration) {
    Type type = declared(declaration);
    if (type.kind == Kind.NUMERIC && declaration.matches("(?s)[^)]*,\\s*-\\s*\\d.*")) {
      throw TypedSql.refusal("a negative scale", "NUMERIC, and round(x, -2) for its values");
    }
    return type;
  }

  static Type declared(String declaration) {
    Matcher decimal = DECIMAL.matcher(declaration);
    if (decimal.lookingAt()) {
      int scale = decimal.group(2) == null ? 0 : Integer.parseInt(decimal.group(2));
      return decimal.group(1) == null
          ? of(Kind.NUMERIC)
          : new Type(Kind.NUMERIC, Integer.parseInt(decimal.group(1)), scale, Origin.OTHER);
    }
    SqlType type = SqlType.declared(declaration);
    return switch (type) {
      case INTEGER, REAL, TEXT, DATE -> of(Kind.valueOf(type.name()));
      case TIME, TIMESTAMP, TIMESTAMPTZ -> {
        String digits = declaration.replaceAll("\\D", "");
        yield of(Kind.valueOf(type.name()), digits.length() == 1 ? Integer.parseInt(digits) : OPEN);
      }
      default ->
          of(
              declaration.matches("(?is)TIME(TZ)?\\b.*")
                  ? Kind.TIME
                  : declaration.matches("(?is)NUM|MONEY|INTERVAL.*") ? Kind.COPIED : Kind.OTHER);
    };
  }

  /** The declaration of a column that is to hold its values. */
  String declaration() {
    return switch (kind) {
      case NULL, UNKNOWN, FRACTION, OTHER, COPIED -> "";
      default -> kind + (precision > 0 ? "(" + precision + ", " + scale + ")" : "");
    };
  }

  Type from(Origin other) {
    return new Type(kind, precision, scale, other);
  }

  boolean isStored() {
    return origin == Origin.COLUMN || origin == Origin.UTC_COLUMN || origin == Origin.ZONED_COLUMN;
  }
}
