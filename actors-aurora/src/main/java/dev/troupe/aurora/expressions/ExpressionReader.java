package dev.troupe.aurora.expressions;

import dev.troupe.aurora.expressions.Tables.Column;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads expressions by SQLite's grammar, and hands each operation to {@link Operations}. */
final class ExpressionReader {
  private static final int DEEPEST = 1_000;
  private static final int NOT = 3;
  private static final int UNARY = 12;
  private static final Map<String, Integer> PRECEDENCE = new HashMap<>();
  private static final Pattern NUMBER = Pattern.compile("[0-9_]*\\.?[0-9_]*(E[-+]?[0-9]*)?");

  static {
    String[] levels = {
      "OR",
      "AND",
      "NOT",
      "= == <> != IS IN BETWEEN LIKE GLOB MATCH REGEXP ISNULL NOTNULL NOT",
      "< <= > >=",
      "ESCAPE",
      "& | << >>",
      "+ -",
      "* / %",
      "|| -> ->>",
      "COLLATE"
    };
    for (int i = 0; i < levels.length; i++) {
      for (String operator : levels[i].split(" ", -1)) {
        PRECEDENCE.put(operator, i + 1);
      }
    }
  }

  private final Source in;
  private final QueryReader queries;
  private final Operations operations;
  private int depth;

  /** A frame may take its order from a window that is defined later, so these two are kept. */
  private boolean hasGuardedWindow;

  private boolean hasRangeOffset;

  ExpressionReader(Source in, QueryReader queries, Operations operations) {
    this.in = in;
    this.queries = queries;
    this.operations = operations;
  }

  Term expression() {
    return expression(1);
  }

  private Term expression(int min) {
    if (++depth > DEEPEST) {
      throw new Source.Unreadable(in.word());
    }
    Term left = operand();
    while (PRECEDENCE.getOrDefault(in.word(), 0) >= min) {
      left = operation(left, PRECEDENCE.get(in.word()) + 1);
    }
    depth--;
    return left;
  }

  /** Reads the condition behind this keyword, if that comes next. */
  void condition(String keyword) {
    if (in.take(keyword)) {
      operations.truth(expression());
    }
  }

  private Term operation(Term left, int tighter) {
    String not = in.take("NOT") ? "NOT " : "";
    String operator = in.tokens.keyword(in.at++);
    List<Term> all = new ArrayList<>(List.of(left));
    switch (operator) {
      case "COLLATE" -> {
        in.name();
        return left.asText().at(in.since(left.first()));
      }
      case "NULL", "ISNULL", "NOTNULL" -> all.add(Term.of(Type.of(Kind.NULL)));
      case "IN" ->
          all.addAll(
              in.is("(") ? in.inParentheses(this::members) : List.of(row(queries.named(false))));
      case "BETWEEN" -> {
        all.add(expression(NOT));
        in.expect("AND");
        all.add(expression(tighter));
      }
      case "IS" -> {
        in.take("NOT");
        in.at += in.is("DISTINCT") ? 2 : 0;
        all.add(
            in.is("TRUE", "FALSE") ? expression(tighter).as(Kind.INTEGER) : expression(tighter));
      }
      case "=", "==", "<>", "!=", "<", "<=", ">", ">=" -> all.add(expression(tighter));
      default -> {
        all.add(expression(tighter));
        return operations.apply(operator, all, in.since(left.first()));
      }
    }
    return operations.compare(not + operator, all, in.since(left.first()));
  }

  private List<Term> members() {
    if (queries.comes()) {
      return List.of(row(queries.query()));
    }
    return in.is(")") ? List.of() : in.list(this::expression);
  }

  private static Term row(List<Column> columns) {
    return new Term(
        Type.of(Kind.OTHER), -1, -1, "", false, columns.stream().map(Column::value).toList());
  }

  private Term operand() {
    int first = in.at;
    String word = in.word();
    if (in.take("+")) {
      return expression(UNARY).at(in.since(first));
    } else if (in.take("NOT", "-", "~")) {
      Term operand = expression(word.equals("NOT") ? NOT : UNARY);
      return operations.apply(
          word.equals("-") ? "NEGATE" : word, List.of(operand), in.since(first));
    } else if (in.is("(")) {
      return in.inParentheses(this::group).at(in.since(first));
    } else if (in.take("CASE")) {
      return cases(first);
    } else if (in.tokens.text(first + 1).equals("(")) {
      return call(first);
    } else if (in.is(".") || (!word.isEmpty() && Character.isDigit(word.charAt(0)))) {
      return number(first);
    }
    Type type = atom(word);
    if (word.equals("CURRENT_DATE")) {
      in.replace(in.since(first), operations.times.today());
    }
    return in.since(first).as(type);
  }

  private Term group() {
    List<Term> all =
        queries.comes()
            ? queries.query().stream().map(it -> it.value().withExact("")).toList()
            : in.list(this::expression);
    return all.size() == 1 ? all.get(0) : new Term(Type.of(Kind.OTHER), -1, -1, "", false, all);
  }

  private Term number(int first) {
    String text = in.tokens.keyword(in.at++);
    while (in.tokens.touchesNext(in.at - 1) && NUMBER.matcher(text + in.word()).matches()) {
      text += in.tokens.keyword(in.at++);
    }
    return NumericRules.literal(text.replace("_", ""), in.since(first));
  }

  private Type atom(String word) {
    int parameter = in.tokens.parameter(in.at);
    String name = in.name();
    String table = "";
    while (in.take(".")) {
      table = name;
      name = in.name();
    }
    if (parameter > 0) {
      return Type.of(in.declarations.parameter(parameter)).from(Type.Origin.PARAMETER);
    } else if (word.startsWith("'") && table.isEmpty()) {
      return Type.of(Kind.UNKNOWN);
    } else if (word.equals("X") && in.word().startsWith("'") && in.tokens.touchesNext(in.at - 1)) {
      in.at++;
      return Type.of(Kind.OTHER);
    }
    return switch (word) {
      case "NULL" -> Type.of(Kind.NULL);
      case "CURRENT_DATE" -> Type.of(Kind.DATE).from(Type.Origin.FUNCTION);
      case "CURRENT_TIME" -> Type.of(Kind.TIME).from(Type.Origin.FUNCTION);
      case "CURRENT_TIMESTAMP" -> Type.of(Kind.TIMESTAMPTZ).from(Type.Origin.CLOCK);
      default -> queries.scope.type(table, name);
    };
  }

  /** Reads a column's default, behind which NOT NULL is no operator. */
  Term single() {
    return expression(UNARY);
  }

  private Term cases(int first) {
    boolean compares = !in.is("WHEN");
    List<Term> tests = new ArrayList<>(compares ? List.of(expression()) : List.of());
    List<Term> results = new ArrayList<>();
    while (in.take("WHEN")) {
      tests.add(expression());
      in.expect("THEN");
      results.add(expression());
    }
    if (in.take("ELSE")) {
      results.add(expression());
    }
    in.expect("END");
    if (compares) {
      operations.compare("CASE", tests, in.since(first));
    } else {
      tests.forEach(operations::truth);
    }
    return operations.choose(results, in.since(first));
  }

  private Term call(int first) {
    String name = in.name();
    in.expect("(");
    if (name.equals("CAST")) {
      return cast(first);
    }
    in.take("ALL");
    boolean distinct = in.take("DISTINCT");
    List<Term> arguments = in.take("*") ? List.of() : members();
    if (distinct) {
      arguments = arguments.stream().map(operations::distinct).toList();
    }
    keys("ORDER", List.of());
    in.expect(")");
    if (in.tokens.text(in.at + 1).equals("(") && in.take("FILTER")) {
      in.expect("(");
      condition("WHERE");
      in.expect(")");
    }
    if (!in.tokens.keyword(in.at + 1).matches("|[,)]|FROM") && in.take("OVER")) {
      window();
    }
    return operations.apply(name, arguments, in.since(first));
  }

  private Term cast(int first) {
    Term value = expression();
    in.expect("AS");
    int type = in.at;
    in.skipTo();
    String declaration = in.at == type ? "" : in.text(in.since(type));
    in.expect(")");
    return operations.cast(value, declaration, in.since(first));
  }

  /** Reads a window's name or definition. */
  void window() {
    if (!in.take("(")) {
      in.name();
      return;
    }
    in.skipTo("PARTITION", "ORDER", "ROWS", "RANGE", "GROUPS");
    keys("PARTITION", List.of());
    List<Term> order = keys("ORDER", List.of());
    hasGuardedWindow |= Kind.widest(order).isGuarded();
    boolean byValue = in.is("RANGE") && (order.isEmpty() || Kind.widest(order).isGuarded());
    for (in.skipTo("PRECEDING", "FOLLOWING");
        in.take("PRECEDING", "FOLLOWING");
        in.skipTo("PRECEDING", "FOLLOWING")) {
      hasRangeOffset |= byValue && !in.tokens.keyword(in.at - 2).equals("UNBOUNDED");
    }
    if (hasGuardedWindow && hasRangeOffset) {
      throw TypedSql.refusal(
          "a RANGE with an offset", "ORDER BY julianday(x) or CAST(x AS REAL) in its window");
    }
    in.expect(")");
  }

  /** Reads ORDER BY or the like, if it comes next. A key may name or number one of the results. */
  List<Term> keys(String keyword, List<Column> results) {
    if (!in.take(keyword)) {
      return List.of();
    }
    in.expect("BY");
    return in.list(() -> key(keyword.equals("ORDER"), results));
  }

  private Term key(boolean prefersResults, List<Column> results) {
    Term key = expression();
    String name = key.first() == key.last() ? in.tokens.unquoted(key.first()) : "";
    int number =
        key.kind() == Kind.INTEGER && name.matches("\\d{1,4}") ? Integer.parseInt(name) : 0;
    Optional<Column> result =
        number > 0 && number <= results.size()
            ? Optional.of(results.get(number - 1))
            : results.stream()
                .filter(it -> prefersResults && it.name().equalsIgnoreCase(name))
                .findFirst();
    if (result.isPresent()) {
      Term value = result.get().value();
      key = value.at(key);
      if (operations.needsSorting(value)) { // No function takes a result's number or name.
        in.replace(key, value.first() < 0 ? Scope.quoted(result.get().name()) : in.text(value));
      }
    }
    if (!prefersResults) {
      operations.group(key);
    }
    operations.sorted(key);
    String direction = in.is("DESC") ? " DESC" : "";
    in.take("ASC", "DESC");
    in.at += in.is("NULLS") ? 2 : 0;
    if (!NumericRules.rest(key).isEmpty() && !queries.scope.isCorrelated) {
      Term clause = in.since(key.first());
      in.replace(clause, in.text(clause) + ", " + NumericRules.rest(key) + direction);
    }
    return key;
  }
}
