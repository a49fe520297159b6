package dev.troupe.aurora.postgres;

import dev.troupe.aurora.tokens.TokenEditor;
import dev.troupe.aurora.types.Inference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds where a statement's comparisons and their operands stand, by SQLite's grammar of
 * expressions. It knows no types and checks nothing: the compiled program does both.
 */
final class Comparisons {
  private static final int DEEPEST = 1_000;
  private static final int NOT = 3;
  private static final int EQUALITY = 4;
  private static final int TIGHT = 6;
  private static final Map<String, Integer> PRECEDENCE = new HashMap<>();

  static {
    String[] levels = {
      "OR",
      "AND",
      "",
      "= == <> != IS IN BETWEEN LIKE GLOB MATCH REGEXP ISNULL NOTNULL",
      "< <= > >=",
      "ESCAPE & | << >> + - * / % || -> ->>"
    };
    for (int i = 0; i < levels.length; i++) {
      for (String operator : levels[i].split(" ", -1)) {
        PRECEDENCE.put(operator, i + 1);
      }
    }
    PRECEDENCE.remove("");
  }

  private static final Set<String> CLAUSES =
      Set.of("SELECT VALUES WITH FROM WHERE ON JOIN HAVING LIMIT SET RETURNING".split(" ", -1));

  /** A statement without any of these, such as a long INSERT, has no comparison. */
  private static final Set<String> SIGNS =
      Set.of(
          "= == <> != < <= > >= IS IN BETWEEN NOT ISNULL NOTNULL CASE NULLIF MIN MAX"
              .split(" ", -1));

  private static final Set<String> SEPARATORS = Set.of("", ",", ")", "AS", "DISTINCT", "ALL");

  /**
   * An expression between two tokens.
   *
   * @param values the parameters and strings of which it may have the value, as coalesce has
   * @param elements those of a row or a list; empty for a single value and a subquery
   */
  record Operand(
      int first,
      int last,
      List<Integer> values,
      List<Operand> elements,
      String collation,
      boolean isQuery) {}

  /** One operand is at most the other, or less if it is strict. */
  record Bound(Operand small, Operand great, boolean strict) {}

  /**
   * @param operator one of = IS IN BETWEEN, an order's sign, NULL for a test for it, and CASE for
   *     all that choose a value by a comparison, as nullif and max do
   */
  record Comparison(
      int first, int last, String operator, boolean negated, Operand left, List<Operand> others) {
    /** Empty unless it asks for an order. */
    List<Bound> bounds() {
      return switch (operator) {
        case "<", "<=" -> List.of(new Bound(left, others.get(0), operator.equals("<")));
        case ">", ">=" -> List.of(new Bound(others.get(0), left, operator.equals(">")));
        case "BETWEEN" ->
            List.of(new Bound(others.get(0), left, false), new Bound(left, others.get(1), false));
        default -> List.of();
      };
    }

    Stream<Operand> operands() {
      return Stream.concat(Stream.of(left), others.stream());
    }
  }

  private final TokenEditor tokens;
  private final List<Comparison> found = new ArrayList<>();
  private int at;
  private int depth;

  private Comparisons(TokenEditor tokens) {
    this.tokens = tokens;
  }

  /** Each comes behind those within it. */
  static List<Comparison> of(TokenEditor tokens) {
    Comparisons parser = new Comparisons(tokens);
    if (IntStream.range(0, tokens.size()).mapToObj(tokens::keyword).anyMatch(SIGNS::contains)) {
      parser.clauses();
    }
    return parser.found;
  }

  /** Reads up to a closing parenthesis, and returns a list's elements or a query's results. */
  private List<Operand> clauses() {
    List<Operand> results = new ArrayList<>();
    String clause = "VALUES";
    while (at < tokens.size() && !word().equals(")")) {
      String word = word();
      if (isSeparator()) {
        clause = SEPARATORS.contains(word) ? clause : word;
        boolean assigns = clause.equals("SET") && (word.equals("SET") || word.equals(","));
        at = assigns ? tokens.behind(at + 1) + 1 : at + 1;
      } else if (clause.equals("VALUES") || clause.equals("SELECT")) {
        results.add(expression(0));
      } else {
        expression(0);
      }
    }
    return results;
  }

  private boolean isSeparator() {
    String word = word();
    return CLAUSES.contains(word)
        || SEPARATORS.contains(word)
        || (word.equals("BY") && tokens.keyword(at - 1).matches("ORDER|GROUP|PARTITION"));
  }

  private Operand expression(int min) {
    if (++depth > DEEPEST) {
      throw Inference.tooComplex();
    }
    Operand left = term();
    while (precedence() >= Math.max(1, min)) {
      operation(left);
      left = passing(left.first(), List.of());
    }
    depth--;
    return left;
  }

  private int precedence() {
    if (word().equals("NOT")) {
      return tokens.keyword(at + 1).matches("IN|BETWEEN|LIKE|GLOB|MATCH|REGEXP|NULL")
          ? EQUALITY
          : 0;
    }
    return PRECEDENCE.getOrDefault(word(), 0);
  }

  private void operation(Operand left) {
    int tighter = precedence() + 1;
    boolean negated = take("NOT");
    String operator = tokens.keyword(at++);
    switch (operator) {
      case "=", "==", "<>", "!=" -> add("=", operator.charAt(0) != '=', left, expression(tighter));
      case "<", "<=", ">", ">=" -> add(operator, false, left, expression(tighter));
      case "NULL", "ISNULL", "NOTNULL" -> add("NULL", false, left);
      case "IS" -> {
        negated = take("NOT") ^ (take("DISTINCT") && take("FROM"));
        Operand right = expression(tighter);
        add(tokens.keyword(right.first()).equals("NULL") ? "NULL" : "IS", negated, left, right);
      }
      case "IN" -> add("IN", negated, left, word().equals("(") ? group() : atom());
      case "BETWEEN" -> {
        Operand low = expression(NOT);
        if (take("AND")) { // or else it is a window's frame
          add(operator, negated, left, low, expression(tighter));
        }
      }
      default -> expression(tighter);
    }
  }

  private void add(String operator, boolean negated, Operand left, Operand... others) {
    found.add(new Comparison(left.first(), at - 1, operator, negated, left, List.of(others)));
  }

  private Operand term() {
    int first = at;
    Operand term;
    if (take("NOT")) {
      expression(NOT);
      return passing(first, List.of());
    } else if (take("-") || take("~")) {
      expression(TIGHT + 1);
      return passing(first, List.of());
    } else if (take("+")) {
      return passing(first, List.of(expression(TIGHT + 1)));
    } else if (word().equals("(")) {
      Operand all = group();
      List<Operand> row =
          all.elements().size() == 1 ? all.elements().get(0).elements() : all.elements();
      term = new Operand(first, at - 1, all.values(), row, all.collation(), all.isQuery());
    } else {
      term = take("CASE") ? cases(first) : atom();
    }
    while (take("COLLATE")) {
      term = new Operand(first, at, term.values(), term.elements(), tokens.keyword(at++), false);
    }
    return term;
  }

  private Operand group() {
    int first = at++;
    boolean isQuery = word().matches("SELECT|VALUES|WITH");
    List<Operand> items = clauses();
    take(")");
    Operand all = passing(first, items);
    return new Operand(
        first,
        at - 1,
        all.values(),
        isQuery ? List.of() : items,
        all.collation(),
        isQuery || all.isQuery());
  }

  private Operand cases(int first) {
    Operand base = word().equals("WHEN") ? null : expression(0);
    List<Operand> tests = new ArrayList<>();
    List<Operand> results = new ArrayList<>();
    while (take("WHEN")) {
      tests.add(expression(0));
      take("THEN");
      results.add(expression(0));
    }
    if (take("ELSE")) {
      results.add(expression(0));
    }
    take("END");
    if (base != null) {
      found.add(new Comparison(first, at - 1, "CASE", false, base, tests));
    }
    return passing(first, results);
  }

  /** A name, a constant or a call. */
  private Operand atom() {
    int first = at;
    if (isSeparator()) {
      return passing(first, List.of());
    }
    String name = tokens.keyword(at++);
    if (name.startsWith("'") || tokens.parameter(first) > 0) {
      return new Operand(first, first, List.of(first), List.of(), "", false);
    } else if (name.matches("[X.]")
        && tokens.touchesNext(first)
        && word().matches("(?s)['0-9].*")) {
      at++;
    }
    while (take(".")) {
      boolean endsNumber = Character.isDigit(name.charAt(0)) && !word().matches("[0-9E].*");
      at += endsNumber ? 0 : 1;
    }
    List<Operand> arguments = word().equals("(") ? group().elements() : List.of();
    while (tokens.text(at - 1).equals(")") && (take("FILTER") || take("OVER"))) {
      atomOrGroup();
    }
    Operand call = passing(first, passedOn(name, arguments));
    if (name.matches("NULLIF|MIN|MAX") && arguments.size() == 2 && call.values().isEmpty()) {
      found.add(
          new Comparison(first, at - 1, "CASE", false, arguments.get(0), arguments.subList(1, 2)));
    }
    return call;
  }

  private void atomOrGroup() {
    if (word().equals("(")) {
      group();
    } else if (!isSeparator()) {
      at++;
    }
  }

  /** The arguments that may be a function's result. */
  private static List<Operand> passedOn(String function, List<Operand> all) {
    return switch (all.isEmpty() ? "" : function) {
      case "COALESCE", "IFNULL" -> all;
      case "NULLIF" -> all.subList(0, 1);
      case "IIF", "IF" -> all.size() == 3 ? all.subList(1, 3) : List.of();
      default -> List.of();
    };
  }

  /** The expression that ends here, and has the value of one of its parts, if any. */
  private Operand passing(int first, List<Operand> parts) {
    List<Integer> values = new ArrayList<>();
    String collation = "";
    boolean isQuery = false;
    for (Operand part : parts) {
      values.addAll(part.values());
      collation = collation.isEmpty() ? part.collation() : collation;
      isQuery |= part.isQuery();
    }
    return new Operand(first, at - 1, values, List.of(), collation, isQuery);
  }

  private String word() {
    return tokens.keyword(at);
  }

  private boolean take(String word) {
    boolean comes = word().equals(word);
    at += comes ? 1 : 0;
    return comes;
  }
}
