package dev.troupe.aurora.expressions;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.expressions.Type.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The list of all operations that take a date, a time, a numeric or a foreign type. Any other is
 * refused.
 */
final class Operations {
  final TimeRules times;
  private final NumericRules numbers;
  private final Source in;

  Operations(Source in) {
    this.in = in;
    times = new TimeRules(in);
    numbers = new NumericRules(in);
  }

  /** An operator or a function. */
  Term apply(String name, List<Term> all, Term whole) {
    if (all.isEmpty() && !name.matches("DATE|TIME|DATETIME|COUNT")) {
      return whole;
    } else if (name.matches("JULIANDAY|UNIXEPOCH|STRFTIME|TIMEDIFF")) {
      all.forEach(times::makeReadable);
    }
    return switch (name) {
      case "+",
          "-",
          "*",
          "/",
          "%",
          "MOD",
          "NEGATE",
          "ABS",
          "SIGN",
          "ROUND",
          "TRUNC",
          "FLOOR",
          "CEIL",
          "CEILING",
          "SUM",
          "AVG" ->
          numbers.calculate(name, without(Operations::isNoNumber, name, all), whole);
      case "TOTAL", "SIN", "COS", "TAN", "ASIN", "ACOS", "ATAN", "ATAN2", "RADIANS", "DEGREES" -> {
        without(Operations::isNoNumber, name, all);
        yield whole.as(Kind.REAL);
      }
      case "AND", "OR", "NOT" -> {
        all.forEach(this::truth);
        yield whole.as(Kind.INTEGER);
      }
      case "COALESCE", "IFNULL" -> choose(all, whole);
      case "IIF", "IF" -> chooseByConditions(all, whole);
      case "LIKELY",
          "UNLIKELY",
          "LIKELIHOOD",
          "FIRST_VALUE",
          "LAST_VALUE",
          "NTH_VALUE",
          "LAG",
          "LEAD" -> {
        without(Kind::isGuarded, name, all.subList(1, Math.min(2, all.size())));
        yield choose(all.size() > 2 ? List.of(all.get(0), all.get(2)) : all.subList(0, 1), whole);
      }
      case "MIN", "MAX", "NULLIF" -> chooseByComparison(name, all, whole);
      case "||",
          "CONCAT",
          "CONCAT_WS",
          "STRING_AGG",
          "LIKE",
          "GLOB",
          "LENGTH",
          "INSTR",
          "REPLACE" -> {
        all.forEach(it -> text(name, it));
        yield whole.as(name.matches("LIKE|GLOB|LENGTH|INSTR") ? Kind.INTEGER : Kind.TEXT);
      }
      case "SUBSTR", "SUBSTRING" -> {
        text(name, all.get(0));
        without(Kind::isGuarded, name, all.subList(1, all.size()));
        yield whole.as(Kind.TEXT);
      }
      case "COUNT", "EXISTS" -> whole.as(Kind.INTEGER);
      case "DATE", "TIME", "DATETIME" -> whole.as(times.function(name, all, whole));
      // The rest are SQLite's own, and the forms that refusals name.
      case "JULIANDAY" -> whole.as(Kind.REAL);
      case "UNIXEPOCH" -> whole.as(Type.of(Kind.INTEGER, all.size() == 1 ? 0 : 3));
      case "STRFTIME", "TIMEDIFF", "PRINTF", "QUOTE", "TYPEOF", "HEX", "GROUP_CONCAT" ->
          whole.as(Kind.TEXT);
      default -> {
        boolean ofJson = name.matches("JSON.*|->>?");
        without(it -> it.isGuarded() && !ofJson, name, all);
        yield name.matches("SQRT|POW|POWER|EXP|LN|LOG\\d*") ? whole.as(Kind.REAL) : whole;
      }
    };
  }

  private static boolean isNoNumber(Kind kind) {
    return kind.isTemporal() || kind == Kind.FOREIGN;
  }

  private static List<Term> without(Predicate<Kind> refused, String name, List<Term> all) {
    for (Term it : all) {
      if (refused.test(it.kind())) {
        throw refusal(name.equals("NEGATE") ? "-" : name, it.kind());
      }
    }
    return all;
  }

  static SqlException refusal(String operation, Kind kind) {
    return TypedSql.refusal(
        operation + " with a " + (kind == Kind.FOREIGN ? "type that SQLite lacks" : kind),
        switch (kind) {
          case FOREIGN -> "CAST(x AS TEXT) for its text, or move it to a column of another type";
          case DATE ->
              "date(x, '+7 days') or date(x, n || ' days') for another day, julianday(x) - julianday(y) for the days between, or strftime('%Y', x) for a part";
          case TIME ->
              "time(x, '+1 hours') for another time, unixepoch(x) - unixepoch(y) for the seconds between, or strftime('%H:%M', x) for a text";
          case TIMESTAMP, TIMESTAMPTZ ->
              "datetime(x, '+7 days', 'subsec') for another time in UTC, unixepoch(x, 'auto') for its seconds, date(x) or time(x) for a part, or strftime('%Y-%m', date(x)) for a text";
          default ->
              "CAST(x AS REAL) to calculate in floating point, or printf('%.2f', x) for a text";
        });
  }

  void truth(Term condition) {
    without(Operations::isNoNumber, "a condition", List.of(condition));
  }

  private void text(String operation, Term it) {
    if (it.kind() == Kind.NUMERIC ? !numbers.print(it) : !isPrinted(it)) {
      throw refusal(operation, it.kind());
    }
  }

  /** Whether its text is the one that PostgreSQL or a function of SQLite gives it. */
  private static boolean isPrinted(Term it) {
    return it.kind() != Kind.FOREIGN
        && (it.type().isOfSqlite() || (it.kind() != Kind.TIMESTAMPTZ && !it.type().hasSpellings()));
  }

  /** Compares the first operand with each other one. */
  Term compare(String operator, List<Term> all, Term whole) {
    int width = all.get(0).values().size();
    for (int i = 0; i < width; i++) {
      int index = i;
      List<Term> sides =
          all.stream()
              .filter(it -> it.values().size() == width)
              .map(it -> it.values().get(index))
              .filter(it -> it.kind() != Kind.NULL)
              .toList();
      Kind kind = sides.size() > 1 ? Kind.widest(sides) : Kind.NULL;
      boolean byValue = sides.stream().noneMatch(Term::isAsText);
      boolean isWhole = sides.size() == all.size();
      if (kind == Kind.NUMERIC) {
        numbers.compare(sides);
        if (width == 1 && isWhole) {
          numbers.compareDigits(operator, sides);
        }
      } else if (kind == Kind.REAL) {
        sides.forEach(it -> numbers.approximate(sorted(it), "REAL"));
      } else if (kind == Kind.FOREIGN
          && sides.stream().noneMatch(it -> it.kind() == kind && it.isAsText())) {
        throw refusal("a comparison", kind);
      } else if (byValue && kind.isTemporal()) {
        times.compare(operator, sides, i == 0 && isWhole ? whole : null);
      } else if (byValue && kind.isChecked()) {
        sides.forEach(it -> read(kind, it));
      } else if (byValue && sides.stream().anyMatch(it -> it.type().origin() == Origin.ZONED)) {
        List<Term> moments =
            sides.stream()
                .map(
                    it ->
                        it.type().origin() == Origin.ZONED
                            ? it.as(Type.of(Kind.TIMESTAMPTZ).from(Origin.ZONED))
                            : it)
                .toList();
        times.compare(operator, moments, i == 0 && isWhole ? whole : null);
      }
    }
    return whole.as(Kind.INTEGER);
  }

  /** Joins two columns by USING, which takes no conversion, and may give either's value. */
  void merge(List<Term> sides) {
    for (Term it : sides) {
      if (it.type().hasSpellings()
          || it.kind() == Kind.FOREIGN
          || ((it.kind().isGuarded() || it.kind() == Kind.UUID)
              && sides.get(0).kind() != sides.get(sides.size() - 1).kind())) {
        throw TypedSql.refusal("USING or NATURAL with a " + it.kind(), "ON a.x = b.x");
      }
    }
  }

  /** Checks a column of a recursion, whose later rounds were read with the type of its first. */
  void recur(Term first, Term all) {
    if (all.kind() == Kind.NUMERIC
        && (first.kind() != Kind.NUMERIC || all.scale() == Type.ENDLESS)) {
      throw TypedSql.refusal(
          "a recursion that changes a column's type",
          "CAST(x AS NUMERIC) in its first query, and round(x / y, 6) for a quotient");
    }
  }

  /** Two quotients may differ only in digits that a double lacks. */
  void group(Term key) {
    if (key.kind() == Kind.NUMERIC && key.scale() == Type.ENDLESS) {
      throw TypedSql.refusal("telling quotients apart", "round(x / y, 6), or CAST(x AS REAL) / y");
    }
  }

  Term distinct(Term value) {
    group(value);
    return sorted(value).withExact("");
  }

  /** The texts of one of SQLite's functions are in order among themselves. */
  boolean needsSorting(Term it) {
    Type type = it.type();
    return !it.isAsText()
        && ((type.hasSpellings() && !type.isOfSqlite())
            || type.kind() == Kind.FOREIGN
            || type.origin() == Origin.MONEY);
  }

  /** The value whose order in SQLite is this one's in PostgreSQL. */
  Term sorted(Term it) {
    if (!needsSorting(it)) {
      return it;
    } else if (it.kind() == Kind.FOREIGN) {
      throw refusal("sorting or grouping", it.kind());
    } else if (it.type().origin() == Origin.MONEY) {
      numbers.requireNumber(it);
      return it.as(Kind.NUMERIC);
    }
    return times.convert.exact(it);
  }

  /** Makes a UUID or bytes of a text. */
  private void read(Kind kind, Term it) {
    if (it.kind() == kind || it.kind() == Kind.NULL || it.first() < 0) {
      return;
    } else if (kind == Kind.BYTEA) {
      String text = in.text(it);
      in.replace(
          it,
          text.matches("'\\\\x\\p{XDigit}*'")
              ? "x'" + text.substring(3)
              : "(CAST(" + text + " AS BLOB))");
    } else if (!in.inSchema || times.convert.isLiteral(it)) {
      times.convert.call(it, "UUID", "");
    }
  }

  /** Converts the values to the type that includes them all. */
  Type common(List<Term> all) {
    List<Term> values = all.stream().filter(it -> it.kind() != Kind.NULL).toList();
    if (values.size() < 2) {
      return values.isEmpty() ? Type.of(Kind.NULL) : values.get(0).type();
    }
    Kind kind = Kind.widest(values);
    if (kind.isChecked()) {
      values.forEach(it -> read(kind, it));
    }
    return kind.isTemporal() ? times.common(values) : numbers.common(values);
  }

  /** An expression that has one of these values. */
  Term choose(List<Term> all, Term whole) {
    return numbers.withDigitsOf(all, whole.as(common(all)));
  }

  private Term chooseByConditions(List<Term> all, Term whole) {
    List<Term> values = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      if (i % 2 == 1 || i == all.size() - 1) {
        values.add(all.get(i));
      } else {
        truth(all.get(i));
      }
    }
    return choose(values, whole);
  }

  private Term chooseByComparison(String name, List<Term> all, Term whole) {
    Term first = all.get(0);
    if (name.equals("NULLIF")
        && all.size() == 2
        && first.kind().isTemporal()
        && all.get(1).kind().isTemporal()
        && first.kind() != all.get(1).kind()) {
      String own = in.text(first);
      times.compare(name, all, null);
      return in.replace(
          whole.as(first.type()),
          "iif(%s = %s, NULL, %s)".formatted(in.text(first), in.text(all.get(1)), own));
    }
    Type type = common(all.stream().map(this::sorted).toList());
    if (Kind.widest(all) == Kind.NUMERIC) {
      numbers.compare(all);
    }
    return whole.as(type);
  }

  Term cast(Term value, String declaration, Term whole) {
    Type type = Type.requested(declaration.replace(Declarations.AS_TEXT, ""));
    if (declaration.equals(Declarations.ZONED)) {
      return in.replace(whole.as(Type.of(Kind.UNKNOWN).from(Origin.ZONED)), in.text(value));
    } else if (type.kind().isTemporal() && declaration.endsWith(Declarations.AS_TEXT)) {
      times.convert.to(type.kind(), value);
      return in.replace(whole.as(type.kind()), in.text(value));
    } else if (type.kind() == Kind.TEXT) {
      if (!hasText(value)) {
        throw refusal("CAST AS TEXT", value.kind());
      }
      return whole.as(type).asText();
    } else if (type.kind() == Kind.FOREIGN || type.origin() == Origin.MONEY) {
      ColumnTypes.requireListed(declaration);
    } else if (isNoNumber(value.kind())
        || type.kind().isTemporal()
        || (value.kind() == Kind.NUMERIC && !type.kind().isNumber())) {
      throw refusal(
          "CAST AS " + declaration, value.kind().isGuarded() ? value.kind() : type.kind());
    } else if (type.kind() == Kind.NUMERIC) {
      return numbers.cast(value, whole.as(type));
    } else {
      numbers.store(value, type);
    }
    return whole.as(type);
  }

  /** A value as it was stored or sent has that text. A calculated one needs PostgreSQL's. */
  private boolean hasText(Term value) {
    if (value.kind() == Kind.NUMERIC ? numbers.print(value) : isPrinted(value)) {
      return true;
    }
    return in.inSchema
        || value.type().isStored()
        || value.kind() == Kind.FOREIGN
        || in.text(value).matches("\\?\\d+");
  }

  void store(Term value, Type column) {
    if (value.kind() == Kind.FOREIGN
        && column.kind() != Kind.FOREIGN
        && column.kind() != Kind.TEXT) {
      throw refusal("filling a column", Kind.FOREIGN);
    } else if (value.kind().isTemporal() || column.kind().isTemporal()) {
      times.store(value, column);
    } else if (column.kind().isChecked()) {
      read(column.kind(), value);
    } else if (column.kind() == Kind.FOREIGN && !in.inSchema) {
      times.convert.call(value, "KEPT", "");
    } else if (value.kind() != Kind.NULL) {
      numbers.store(value, column);
    }
  }
}
