package dev.troupe.aurora.postgres;

import static dev.troupe.aurora.types.AmbiguityCheck.FUNCTION;
import static dev.troupe.aurora.types.AmbiguityCheck.NUMBER;
import static dev.troupe.aurora.types.AmbiguityCheck.TEXT;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Guards the comparisons of a value without a type with a parameter that may be 7 or "7". Each row
 * tells the engine which reading it needs, and the statement fails if it needs both.
 */
final class TypeGuards {
  private static final Set<String> BEFORE_CONDITION =
      Set.of(
          "WHERE",
          "AND",
          "OR",
          "NOT",
          "ON",
          "WHEN",
          "THEN",
          "ELSE",
          "HAVING",
          "SELECT",
          "DISTINCT",
          "RETURNING",
          "BY",
          "(",
          ",",
          "=");

  /** Any other operator would give its result a type. */
  private static final Set<String> WITHIN_OPERAND =
      Set.of(".", "->", "->>", "COLLATE", "FILTER", "OVER");

  /**
   * A parameter with the placeholders of its two forms.
   *
   * @param isString whether the client is known to have sent a string
   */
  record Parameter(int index, Supplier<String> text, Supplier<String> number, boolean isString) {}

  private final TokenEditor tokens;
  private final Map<Integer, Parameter> parameters;

  private TypeGuards(String sql, Map<Integer, Parameter> parameters) {
    this.parameters = parameters;
    tokens = new TokenEditor(sql);
    for (int at = 0; at < tokens.size(); at++) {
      if (BEFORE_CONDITION.contains(tokens.keyword(at - 1))
          && (tokens.text(at).equals("(") || !BEFORE_CONDITION.contains(tokens.keyword(at)))) {
        condition(at);
      }
    }
  }

  /** Takes a statement in which {@link Binding} has turned each such equality into IN. */
  static String added(String sql, Map<Integer, Parameter> parameters) {
    return parameters.isEmpty() ? sql : new TypeGuards(sql, parameters).tokens.edited();
  }

  private void condition(int left) {
    int right = end(left) + (tokens.keyword(end(left)).equals("NOT") ? 2 : 1);
    switch (tokens.keyword(right - 1)) {
      case "IN" -> guard(left, right, tokens.text(right).equals("(") ? among(left, right) : "");
      case "<", "<=", ">", ">=" -> guard(left, right, ordered(left, right) + ordered(right, left));
      case "BETWEEN" -> {
        int high = end(right) + 1;
        if (tokens.keyword(high - 1).equals("AND")) {
          guard(left, high, ordered(left, right) + ordered(left, high));
        }
      }
      default -> {}
    }
  }

  private void guard(int firstOperand, int lastOperand, String calls) {
    int last = end(lastOperand) - 1;
    if (!calls.isEmpty() && !Binding.TIGHTER.contains(tokens.text(last + 1))) {
      tokens.replace(firstOperand, firstOperand, "(" + calls + tokens.text(firstOperand));
      tokens.replace(last, last, tokens.text(last) + ")");
    }
  }

  /** A column with an affinity equals both forms, and so needs neither. */
  private String among(int value, int list) {
    List<Parameter> all =
        tokens.elements(list).stream().map(this::parameter).filter(Objects::nonNull).toList();
    if (all.isEmpty()) {
      return "";
    }
    String reading =
        "CASE (%1$s IN (%2$s)) - (%1$s IN (%3$s)) WHEN 1 THEN %4$s WHEN -1 THEN %5$s END"
            .formatted(
                text(value),
                forms(all, Parameter::text),
                forms(all, Parameter::number),
                TEXT,
                all.get(0).isString() ? TEXT | NUMBER : NUMBER);
    return call(all.get(0), reading);
  }

  private static String forms(List<Parameter> all, Function<Parameter, Supplier<String>> form) {
    return all.stream().map(form).map(Supplier::get).collect(Collectors.joining(", "));
  }

  /** A range uses only one form, so a row of the other kind must sort alike against both. */
  private String ordered(int value, int bound) {
    Parameter it = parameter(bound);
    if (it == null) {
      return "";
    }
    String reading =
        "iif((typeof(%1$s) = 'text') <> %4$s AND (%1$s < %2$s, %1$s > %2$s) <> (%1$s < %3$s, %1$s > %3$s), %5$s, 0)"
            .formatted(
                text(value),
                it.text().get(),
                it.number().get(),
                it.isString() ? 1 : 0,
                TEXT | NUMBER);
    return call(it, reading);
  }

  private static String call(Parameter parameter, String reading) {
    return "%s(%s, %s) AND ".formatted(FUNCTION, parameter.index(), reading);
  }

  private Parameter parameter(int at) {
    return parameters.get(tokens.parameter(at));
  }

  private String text(int operand) {
    return tokens.text(operand, end(operand) - 1);
  }

  /** The token behind an operand. */
  private int end(int operand) {
    int at = behindTerm(operand);
    while (WITHIN_OPERAND.contains(tokens.keyword(at))) {
      at = behindTerm(at + 1);
    }
    return at;
  }

  private int behindTerm(int term) {
    int first = term;
    while (tokens.text(first).matches("[-+.~]")
        || (tokens.keyword(first).equals("X") && tokens.text(first + 1).startsWith("'"))) {
      first++;
    }
    int at = tokens.behind(first);
    return tokens.text(at).equals("(") ? tokens.behind(at) : at;
  }
}
