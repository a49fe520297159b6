package dev.troupe.aurora.expressions;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.expressions.Type.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The list of all operations that take a date, a time or a numeric. Any other is refused. */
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
          numbers.calculate(name, without(Kind::isTemporal, name, all), whole);
      case "TOTAL", "SIN", "COS", "TAN", "ASIN", "ACOS", "ATAN", "ATAN2", "RADIANS", "DEGREES" -> {
        without(Kind::isTemporal, name, all);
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
      case "DATE", "TIME" -> {
        if (name.equals("DATE") && !all.isEmpty()) {
          times.toDay(all);
        } else if (all.size() == 1) {
          times.dropZone(all.get(0), Kind.valueOf(name));
        }
        yield whole.as(Type.of(Kind.valueOf(name)).from(Origin.FUNCTION));
      }
      // The rest are SQLite's own, and the forms that refusals name.

      case "DATETIME" -> whole.as(Type.of(Kind.TIMESTAMPTZ).from(Origin.FUNCTION));
      case "JULIANDAY" -> whole.as(Kind.REAL);
      case "UNIXEPOCH" -> whole.as(Type.of(Kind.INTEGER, all.size() == 1 ? 0 : 3));
      case "STRFTIME", "TIMEDIFF", "PRINTF", "QUOTE", "TYPEOF", "HEX", "GROUP_CONCAT" ->
          whole.as(Kind.TEXT);
      default -> {
        without(it -> it.isGuarded() && !name.startsWith("JSON"), name, all);
        yield name.matches("SQRT|POW|POWER|EXP|LN|LOG\\d*") ? whole.as(Kind.REAL) : whole;
      }
    };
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
        operation + " with a " + kind,
        switch (kind) {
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
    without(Kind::isTemporal, "a condition", List.of(condition));
  }

  private void text(String operation, Term it) {
    if (it.kind() == Kind.NUMERIC ? !numbers.print(it) : TimeRules.hasSpellings(it.type())) {
      throw refusal(operation, it.kind());
    }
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
      if (sides.size() > 1 && Kind.widest(sides).isTemporal()) {
        times.compare(operator, sides, width == 1 && sides.size() == all.size() ? whole : null);
      } else if (sides.size() > 1 && Kind.widest(sides) == Kind.NUMERIC) {
        numbers.compare(sides);
        if (width == 1 && sides.size() == all.size()) {
          numbers.compareDigits(operator, sides);
        }
      }
    }
    return whole.as(Kind.INTEGER);
  }

  /** Joins two columns by USING, which takes no collation, and may give either's value. */
  void merge(List<Term> sides) {
    for (Term it : sides) {
      if (TimeRules.hasSpellings(it.type())
          || (it.kind().isGuarded() && sides.get(0).kind() != sides.get(sides.size() - 1).kind())) {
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
    times.sort(value, false);
    return value.withExact("");
  }

  /** Converts the values to the type that includes them all. */
  Type common(List<Term> all) {
    List<Term> values = all.stream().filter(it -> it.kind() != Kind.NULL).toList();
    if (values.size() < 2) {
      return values.isEmpty() ? Type.of(Kind.NULL) : values.get(0).type();
    }
    return Kind.widest(values).isTemporal() ? times.common(values) : numbers.common(values);
  }

  /** An expression that has one of these values. */
  Term choose(List<Term> all, Term whole) {
    return numbers.withDigitsOf(all, whole.as(common(all))).withCollation(TimeRules.named(all));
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
    Type type = common(all);
    if (Kind.widest(all) == Kind.NUMERIC) {
      numbers.compare(all);
    }
    times.sort(all.get(0).as(type).withCollation(TimeRules.named(all)), false);
    boolean keepsType =
        name.equals("NULLIF") && all.get(0).kind().isTemporal() && all.get(0).kind() != type.kind();
    return whole.as(keepsType ? Type.of(all.get(0).kind()) : type);
  }

  Term cast(Term value, String declaration, Term whole) {
    Type type = Type.requested(declaration.replace(Declarations.AS_TEXT, ""));
    if (type.kind().isTemporal() && declaration.endsWith(Declarations.AS_TEXT)) {
      return in.replace(whole.as(type), in.text(value));
    } else if (type.kind() == Kind.TEXT) {
      if (!hasText(value)) {
        throw refusal("CAST AS TEXT", value.kind());
      }
    } else if (value.kind().isTemporal()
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
    if (value.kind() == Kind.NUMERIC
        ? numbers.print(value)
        : !TimeRules.hasSpellings(value.type())) {
      return true;
    }
    return in.inSchema
        || value.type().isStored()
        || in.text(value).matches("\\?\\d+( +COLLATE \\w+)?");
  }

  void store(Term value, Type column) {
    if (value.kind().isTemporal() || column.kind().isTemporal()) {
      times.store(value, column.kind());
      times.round(value, column);
    } else if (value.kind() != Kind.NULL) {
      numbers.store(value, column);
    }
  }
}
