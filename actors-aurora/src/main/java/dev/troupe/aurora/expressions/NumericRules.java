package dev.troupe.aurora.expressions;

import dev.troupe.aurora.expressions.Type.Origin;
import dev.troupe.aurora.tokens.TokenEditor;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Makes SQLite calculate in decimal. A statement calls {@link Functions}, which pass all digits on
 * as text. The schema cannot, so there each step is rounded to its known scale.
 */
record NumericRules(Source in) {
  private static final Pattern LITERAL =
      Pattern.compile("-?(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d{1,3})?");

  private static final Pattern DIVISION =
      Pattern.compile("(" + Functions.SCALAR + "\\('(?:/|%|MOD))'");

  static Term literal(String text, Term place) {
    if (!LITERAL.matcher(text).matches()) {
      return place.as(text.startsWith("0X") ? Kind.INTEGER : Kind.REAL);
    }
    BigDecimal value = new BigDecimal(text);
    if (text.chars().allMatch(Character::isDigit) && value.toBigInteger().bitLength() < Long.SIZE) {
      return place.as(Kind.INTEGER);
    }
    Type type = Type.of(Kind.FRACTION, Math.max(0, value.scale()));
    boolean isLong =
        value.stripTrailingZeros().precision() > Functions.DIGITS || Math.abs(value.scale()) > 99;
    return place.as(isLong ? type.from(Origin.LONG) : type).withExact("'" + text + "'");
  }

  Term calculate(String name, List<Term> all, Term whole) {
    Kind kind = Kind.widest(name.equals("ROUND") ? all.subList(0, 1) : all);
    boolean declared = kind == Kind.NUMERIC || kind == Kind.COPIED;
    if (kind == Kind.REAL
        && name.matches("%|MOD")
        && all.stream().anyMatch(it -> it.kind() == Kind.NUMERIC)) {
      throw Operations.refusal(name, Kind.NUMERIC);
    } else if (name.matches("/|AVG") && all.get(0).type().origin() == Origin.MONEY) {
      throw TypedSql.refusal("dividing MONEY", "round(CAST(x AS NUMERIC) / y, 2)");
    } else if (!declared
        && kind != Kind.FRACTION
        && !(kind == Kind.INTEGER && name.equals("AVG"))) {
      all.forEach(it -> approximate(it, "REAL"));
      boolean open = all.stream().anyMatch(it -> it.scale() != 0);
      return whole.as(
          traced(Type.of(kind.isNumber() ? kind : Kind.OTHER, open ? Type.OPEN : 0), all));
    } else if (all.size() > 2) {
      throw new Source.Unreadable(name);
    }
    boolean rounds = name.matches("ROUND|TRUNC|FLOOR|CEIL|CEILING|SIGN");
    boolean cut = !rounds && all.stream().anyMatch(NumericRules::isCut);
    Type type =
        Type.of(declared ? Kind.NUMERIC : Kind.FRACTION, rounds ? places(all) : scale(name, all));
    boolean varies = !rounds && all.stream().anyMatch(it -> it.type().origin() == Origin.CHOICE);
    Term result = whole.as(varies ? type.from(Origin.CHOICE) : type);
    if (name.matches("NEGATE|ABS") && (cut || in.inSchema)) {
      return result;
    } else if (!declared) {
      return cut || in.inSchema
          ? result
          : inDecimal(kind, result.withExact(exact(name, all, whole)));
    } else if (cut) {
      throw TypedSql.refusal(
          name + " with a quotient that was cut to a double",
          "round(x / y, 6), or CAST(x AS REAL) / y");
    }
    return in.inSchema
        ? in.replace(result, plain(name, all, result))
        : settle(result.withExact(exact(name, all, whole)));
  }

  /** Makes a double of it only at the end. As in SQLite, a division by zero gives NULL. */
  private Term inDecimal(Kind operands, Term it) {
    String exact = DIVISION.matcher(it.exact()).replaceAll("$1_OR_NULL'");
    return operands == Kind.FRACTION ? in.replace(it, Functions.call("REAL", exact, 0)) : it;
  }

  private static Type traced(Type result, List<Term> operands) {
    boolean fromNumeric =
        operands.stream()
            .anyMatch(it -> it.kind() == Kind.NUMERIC || it.type().origin() == Origin.NUMERIC);
    return result.kind() == Kind.REAL && fromNumeric ? result.from(Origin.NUMERIC) : result;
  }

  /** The SQL for the digits of a quotient that its double lacks; empty for any other value. */
  static String rest(Term it) {
    return it.kind() == Kind.NUMERIC && it.scale() == Type.ENDLESS && !isCut(it)
        ? Functions.call("REST", it.exact(), 0)
        : "";
  }

  /** Compares quotients by all their digits, and seeks no literal whose cents a double lacks. */
  void compareDigits(String operator, List<Term> all) {
    boolean quotients =
        !operator.matches(".*IN|CASE") && all.stream().noneMatch(it -> rest(it).isEmpty());
    boolean alone =
        all.stream().filter(it -> it.exact().length() > Functions.DIGITS + 2).count() == 1;
    for (Term it : all) {
      if (alone) {
        approximate(it, "NEAREST");
      }
      if (quotients) {
        in.replace(it, "(" + in.text(it) + ", " + rest(it) + ")");
      } else if (operator.matches("==?|<>|!=|.*IN") && it.exact().startsWith("'")) {
        Functions.apply("NUMBER", TokenEditor.unquoted(it.exact()), 0L);
      }
    }
  }

  /** Whether it has lost digits on its way, as through a subquery. */
  private static boolean isCut(Term it) {
    return it.scale() == Type.ENDLESS && it.exact().isEmpty();
  }

  private int places(List<Term> all) {
    String places = all.size() == 1 ? "0" : in.text(all.get(1));
    return places.matches("\\d\\d?") ? Integer.parseInt(places) : Type.OPEN;
  }

  private static int scale(String name, List<Term> all) {
    IntSummaryStatistics scales = all.stream().mapToInt(Term::scale).summaryStatistics();
    if (name.equals("/") || name.equals("AVG")) {
      return Type.ENDLESS;
    }
    return scales.getMin() < 0
        ? scales.getMin()
        : name.equals("*") ? (int) scales.getSum() : scales.getMax();
  }

  private String exact(String name, List<Term> all, Term whole) {
    if (name.equals("SUM") || name.equals("AVG")) {
      Map<Integer, String> edits = exactly(all);
      edits.put(whole.first(), name.equals("SUM") ? Functions.SUM : Functions.AVERAGE);
      return in.tokens.edited(whole.first(), whole.last(), edits);
    }
    return Functions.call(name, exact(all.get(0)), all.size() > 1 ? exact(all.get(1)) : 0);
  }

  private String exact(Term it) {
    return isCut(it)
            || ((it.kind() == Kind.UNKNOWN || it.type().origin() == Origin.PARAMETER)
                && it.exact().isEmpty()
                && !in.text(it).startsWith("'"))
        ? Functions.call("DIGITS", in.text(it), 0)
        : it.exact().isEmpty() ? in.text(it) : it.exact();
  }

  private Map<Integer, String> exactly(List<Term> all) {
    Map<Integer, String> edits = new HashMap<>();
    for (Term it : all) {
      IntStream.rangeClosed(it.first(), it.last()).forEach(at -> edits.put(at, ""));
      edits.put(it.first(), exact(it));
    }
    return edits;
  }

  /** Makes one of SQLite's numbers of it. */
  private Term settle(Term it) {
    if (in.inSchema) {
      return it.scale() > 0
          ? in.replace(it, "round(%s, %s)".formatted(in.text(it), it.scale()))
          : it;
    }
    return in.replace(
        it, Functions.call(it.scale() == Type.ENDLESS ? "NEAREST" : "NUMBER", exact(it), 0));
  }

  /** Lets a number pass that has more digits than a double, where these do not count. */
  void approximate(Term it, String operation) {
    String strict = Functions.SCALAR + "('NUMBER'";
    if (it.first() >= 0
        && !it.exact().isEmpty()
        && in.text(it).matches("(?is)([( ]|CAST)*" + Pattern.quote(strict) + ".*")) {
      in.replace(it, in.text(it).replaceFirst("'NUMBER'", "'" + operation + "'"));
    }
  }

  /** The operation in plain SQLite. */
  private String plain(String name, List<Term> all, Term result) {
    if (name.equals("/")) {
      return "(CAST(%s AS REAL) / %s)".formatted(in.text(all.get(0)), in.text(all.get(1)));
    } else if (result.scale() == Type.OPEN || name.matches("%|MOD")) {
      throw TypedSql.refusal(
          "in the schema, " + name + " with this NUMERIC",
          "CAST(x AS REAL), or for + - and * a scale for each operand, as in NUMERIC(12, 2)");
    } else if (name.equals("ROUND")) {
      return rounded(all.get(0), result.scale());
    } else if (name.matches("TRUNC|FLOOR|CEIL|CEILING") && all.size() == 1 && isCut(all.get(0))) {
      return "%s(round(%s, 9))".formatted(name, in.text(all.get(0)));
    }
    return in.text(settle(result));
  }

  /** SQLite's round goes by the binary value, in which 2.675 lies below the half. */
  private String rounded(Term it, int scale) {
    return "(round(round(round((%s) * 1e%2$s, 6)) / 1e%2$s, %2$s))".formatted(in.text(it), scale);
  }

  void compare(List<Term> all) {
    if (in.inSchema && all.stream().anyMatch(NumericRules::isCut)) {
      throw TypedSql.refusal(
          "in the schema, comparing a quotient", "round(x / y, 6), or CAST(x AS REAL) / y");
    }
    all.forEach(this::toNumeric);
    if (all.stream().anyMatch(it -> it.type().origin() == Origin.MONEY)) {
      all.forEach(this::requireNumber);
    }
  }

  void requireNumber(Term money) {
    if (!in.inSchema && !in.text(money).equals(Declarations.FIRST_TEXT)) {
      in.replace(
          money, Functions.call("STORED_NUMBER", Functions.call("READ", in.text(money), 0), 0));
    }
  }

  private void toNumeric(Term it) {
    if (it.first() < 0 || (it.kind() != Kind.FRACTION && it.kind() != Kind.UNKNOWN)) {
      return;
    }
    String text = TokenEditor.unquoted(in.text(it));
    if (LITERAL.matcher(text).matches()) {
      in.replace(it, Functions.nearest(new BigDecimal(text), text));
    } else if (it.kind() == Kind.FRACTION) {
      settle(it);
    } else if (!in.inSchema && !text.startsWith("?")) {
      in.replace(it, Functions.call("READ", in.text(it), 0));
    }
  }

  Type common(List<Term> all) {
    Kind kind = Kind.widest(all);
    for (Term it : all) {
      if (kind == Kind.NUMERIC) {
        keepDigits(it);
      } else if (kind == Kind.REAL && it.kind() == Kind.NUMERIC) {
        approximate(it, "REAL");
        in.replace(it, "CAST(" + in.text(it) + " AS REAL)");
      }
    }
    Type type = Type.of(kind, kind == Kind.REAL ? Type.OPEN : scale("", all));
    for (Term it : all) {
      if (it.type().origin() == Origin.MONEY || it.type().origin() == Origin.LONG) {
        return type.from(it.type().origin());
      }
    }
    boolean same =
        all.stream()
            .allMatch(it -> it.scale() == type.scale() && it.type().origin() != Origin.CHOICE);
    return traced(same ? type : type.from(Origin.CHOICE), all);
  }

  /** Lets a choice pass on all digits of its values. */
  Term withDigitsOf(List<Term> all, Term choice) {
    boolean has =
        (choice.kind() == Kind.NUMERIC || choice.kind() == Kind.FRACTION)
            && all.stream().anyMatch(it -> !it.exact().isEmpty())
            && all.stream().noneMatch(NumericRules::isCut);
    return has
        ? choice.withExact(in.tokens.edited(choice.first(), choice.last(), exactly(all)))
        : choice;
  }

  /** Makes PostgreSQL's text of it, unless the number of its trailing zeros is unknown. */
  boolean print(Term it) {
    if (it.scale() < 0 || it.type().origin() == Origin.CHOICE) {
      return false;
    }
    in.replace(
        it,
        in.inSchema
            ? "iif((%1$s) ISNULL, NULL, printf('%%.%2$sf', %1$s))"
                .formatted(in.text(it), it.scale())
            : Functions.call("TEXT", exact(it), it.scale()));
    return true;
  }

  Term cast(Term value, Term whole) {
    if (whole.scale() >= 0) {
      store(value, whole.type());
      return whole;
    } else if (value.kind() == Kind.REAL) {
      settle(value.as(Kind.REAL));
      return whole;
    }
    boolean isText =
        value.kind() == Kind.TEXT
            || value.kind() == Kind.UNKNOWN
            || value.type().origin() == Origin.MONEY
            || value.type().origin() == Origin.PARAMETER;
    if (isText && !in.inSchema) {
      return whole.withExact(settle(value.withExact(exact(value.as(Kind.UNKNOWN)))).exact());
    }
    keepDigits(value);
    return whole
        .as(
            Type.of(Kind.NUMERIC, value.scale())
                .from(isText ? Origin.OTHER : value.type().origin()))
        .withExact(value.exact());
  }

  /** Makes a numeric of a literal or a parameter, and fails if a double lacks any of its digits. */
  private void keepDigits(Term it) {
    String text = it.first() < 0 ? "" : TokenEditor.unquoted(in.text(it));
    boolean isLiteral = LITERAL.matcher(text).matches();
    if (isLiteral && (in.inSchema || new BigDecimal(text).precision() <= Functions.DIGITS)) {
      Functions.apply("NUMBER", text, 0L);
    } else if (it.first() >= 0 && !in.inSchema && (isLiteral || it.kind() == Kind.UNKNOWN)) {
      String digits = isLiteral ? "'" + text + "'" : exact(it);
      in.replace(it, Functions.call(isLiteral ? "NUMBER" : "WHOLLY", digits, 0));
      return;
    }
    toNumeric(it);
  }

  void store(Term value, Type column) {
    boolean numeric = value.kind() == Kind.NUMERIC;
    if (column.kind() == Kind.NUMERIC
        && value.type().origin() == Origin.LONG
        && value.exact().isEmpty()) {
      throw Functions.tooLong();
    } else if (column.kind() == Kind.NUMERIC && column.scale() >= 0) {
      fit(value, column.precision(), column.scale());
    } else if (column.kind() == Kind.NUMERIC && value.kind() == Kind.REAL && !in.inSchema) {
      in.replace(value, Functions.call("READ", in.text(value), 0));
    } else if (column.kind() == Kind.NUMERIC) {
      boolean mayBeLong =
          value.scale() == Type.ENDLESS
              || value.kind() == Kind.TEXT
              || value.kind() == Kind.OTHER
              || value.type().origin() == Origin.PARAMETER;
      if (mayBeLong && !in.inSchema) {
        Term digits = value.kind() == Kind.OTHER ? value.as(Kind.UNKNOWN) : value;
        in.replace(value, Functions.call("WHOLLY", exact(digits), 0));
      } else {
        keepDigits(value);
      }
    } else if (column.kind() == Kind.REAL) {
      approximate(value, "REAL");
    } else if (numeric && column.kind() == Kind.INTEGER && value.scale() != 0) {
      fit(value, 19, 0);
    } else if (column.kind() == Kind.INTEGER && value.type().origin() == Origin.NUMERIC) {
      if (in.inSchema) {
        throw Operations.refusal("in the schema, making an INTEGER of a double", Kind.NUMERIC);
      }
      in.replace(value, Functions.call("WHOLE", in.text(value), 0));
    } else if (numeric
        && column.kind() == Kind.TEXT
        && !print(value)
        && value.scale() == Type.ENDLESS) {
      throw Operations.refusal("filling a TEXT column", Kind.NUMERIC);
    }
  }

  private void fit(Term value, int precision, int scale) {
    String text = TokenEditor.unquoted(in.text(value));
    if (LITERAL.matcher(text).matches()) {
      BigDecimal given = new BigDecimal(text);
      BigDecimal fitted = given.setScale(scale, RoundingMode.HALF_UP);
      if (fitted.precision() <= precision && given.precision() <= Functions.DIGITS) {
        in.replace(value, fitted.compareTo(given) == 0 ? in.text(value) : fitted.toPlainString());
        return;
      }
    }
    if (in.inSchema && LITERAL.matcher(text).matches()) {
      in.replace(value, "" + Functions.apply("FIT", text, precision + " " + scale));
    } else if (!in.inSchema) {
      in.replace(value, Functions.call("FIT", exact(value), "'" + precision + " " + scale + "'"));
    } else if (value.scale() < 0 || value.scale() > scale || value.kind() == Kind.FRACTION) {
      in.replace(value, rounded(value, scale));
    }
  }
}
