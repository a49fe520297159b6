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
    /** A column without the constraint of {@link ColumnTypes}, whose times have any spelling. */
    UNCHECKED_COLUMN,
    /** An unchecked column that is in UTC although its type has no zone. */
    UTC_COLUMN,
    /** A MONEY column, which may have texts such as $3.00 among its numbers. */
    MONEY,
    /** A time as its driver has spelled it. */
    PARAMETER,
    /** A value with an offset, whose driver has left its type open. */
    ZONED,
    /** Any other time that may have any spelling. */
    UNCHECKED,
    /** CURRENT_TIMESTAMP, which SQLite writes in UTC without a zone. */
    CLOCK,
    /** datetime() of a text, which is in UTC only if that had a zone. */
    ANY_ZONE,
    /** A double that was calculated from a numeric. */
    NUMERIC,
    /** One of SQLite's date functions, which write a moment as the clock does. */
    FUNCTION,
    /** A literal with more digits than a double has. */
    LONG,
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
    if (ColumnTypes.isForeign(declaration)) {
      return of(Kind.FOREIGN);
    } else if (declaration.equalsIgnoreCase("MONEY")) {
      return of(Kind.NUMERIC).from(Origin.MONEY);
    } else if (decimal.lookingAt()) {
      int scale = decimal.group(2) == null ? 0 : Integer.parseInt(decimal.group(2));
      return decimal.group(1) == null
          ? of(Kind.NUMERIC)
          : new Type(Kind.NUMERIC, Integer.parseInt(decimal.group(1)), scale, Origin.OTHER);
    }
    SqlType type = SqlType.declared(declaration);
    return switch (type) {
      case INTEGER, REAL, TEXT, DATE, UUID -> of(Kind.valueOf(type.name()));
      case TIME, TIMESTAMP, TIMESTAMPTZ -> {
        String digits = declaration.replaceAll("\\D", "");
        yield of(Kind.valueOf(type.name()), digits.length() == 1 ? Integer.parseInt(digits) : OPEN);
      }
      case BLOB -> of(declaration.equalsIgnoreCase("BYTEA") ? Kind.BYTEA : Kind.OTHER);
      default -> of(declaration.equalsIgnoreCase("NUM") ? Kind.COPIED : Kind.OTHER);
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
    return origin.compareTo(Origin.MONEY) <= 0;
  }

  boolean isOfSqlite() {
    return origin == Origin.CLOCK || origin == Origin.ANY_ZONE || origin == Origin.FUNCTION;
  }

  /** Whether its text may be another than the one spelling of its time. The port reads dates. */
  boolean hasSpellings() {
    return switch (origin) {
      case UNCHECKED_COLUMN, UTC_COLUMN, PARAMETER, ZONED, UNCHECKED ->
          kind.isTemporal() && kind != Kind.DATE;
      default -> isOfSqlite() && kind == Kind.TIMESTAMPTZ;
    };
  }
}
