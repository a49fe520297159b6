package dev.troupe.aurora.postgres;

import dev.troupe.aurora.types.Signature;
import dev.troupe.aurora.types.TimeCollation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A statement's arguments, of which each may have several forms. Earlier releases stored {@code
 * 2024-01-02 +01} for a date and {@code true} for 1, and such rows must still be found. So the
 * first form is stored, and comparisons are rewritten to accept all, in ways that keep their index.
 * A timestamp has too many forms for that, and is compared by a collation.
 */
final class Binding {
  /** They bind an operand more tightly than a comparison does. */
  static final Set<String> TIGHTER =
      Set.of("|", "&", "+", "-", "*", "/", "%", "~", "<<", ">>", "->", "->>", "COLLATE");

  private static final Set<String> BEFORE_CONDITION =
      Set.of("WHERE", "AND", "OR", "ON", "WHEN", "HAVING", "(");

  private static final Pattern COMPARISON = Pattern.compile("[<>=!]+|IN|BETWEEN");

  private final List<Object> arguments = new ArrayList<>();
  private final List<List<Object>> forms;
  private final Signature signature;
  private final Map<Object, String> added = new HashMap<>();
  private final Map<Integer, String> collations = new HashMap<>();
  private final Map<Integer, TypeGuards.Parameter> guarded = new HashMap<>();
  private boolean needsRewrite;

  Binding(List<List<Object>> forms, Signature signature, ParameterTypes types) {
    this.forms = forms;
    this.signature = signature;
    for (int i = 0; i < forms.size(); i++) {
      List<Object> all = forms.get(i);
      arguments.add(all.get(0));
      String clause = types.collation(i, all);
      if (!clause.isEmpty()) {
        collations.put(i + 1, clause);
      } else if (types.isTextOrNumber(i, all)) {
        guard(i + 1, all.get(0) instanceof String ? 0 : 1, types.isString(i));
      }
      needsRewrite |= all.size() > 1 || !clause.isEmpty();
    }
  }

  private void guard(int parameter, int textForm, boolean isString) {
    guarded.put(
        parameter,
        new TypeGuards.Parameter(
            parameter,
            () -> placeholder(parameter, textForm),
            () -> placeholder(parameter, 1 - textForm),
            isString && textForm == 0));
  }

  /** The client's, and behind them those that {@link #rewrite} has added. */
  List<Object> arguments() {
    return arguments;
  }

  Command rewrite(Command command) {
    if (!(command instanceof Command.Sql sql) || sql.statements().size() != 1) {
      return command;
    }
    String text = sql.statements().get(0);
    if (needsRewrite) {
      text = TypeGuards.added(new Rewrite(text, collations).run(), guarded);
    }
    text = TimeConditions.completed(text);
    return new Command.Sql(
        List.of(text), sql.kind(), sql.tag(), Math.max(sql.parameters(), arguments.size()));
  }

  private String placeholder(int parameter, int form) {
    if (form == 0) {
      return "?" + parameter;
    }
    return added.computeIfAbsent(
        List.of(parameter, form),
        key -> {
          arguments.add(forms.get(parameter - 1).get(form));
          return "?" + arguments.size();
        });
  }

  private String all(int parameter) {
    return IntStream.range(0, forms.get(parameter - 1).size())
        .mapToObj(it -> placeholder(parameter, it))
        .collect(Collectors.joining(", "));
  }

  /** The forms of a date sort next to each other, so a range ends at the first or last of them. */
  private String bound(int parameter, boolean last) {
    List<Object> all = forms.get(parameter - 1);
    if (!(all.get(0) instanceof String)
        || (guarded.containsKey(parameter) && guarded.get(parameter).isString())) {
      return placeholder(parameter, 0);
    } else if (all.get(1) instanceof Number) {
      throw new PgError(
          "42P18",
          "could not determine whether $%s is text or a number; CAST it".formatted(parameter));
    }
    Comparator<Object> order = Comparator.comparing(Object::toString);
    return placeholder(
        parameter, all.indexOf(all.stream().max(last ? order : order.reversed()).orElseThrow()));
  }

  /** The state within one pair of parentheses, which tells what "=", "," and AND mean. */
  private static final class Level {
    boolean isInList;
    boolean inSet;
    boolean awaitsAssignment;
    boolean inBetween;

    /** The token's meaning for the operand behind it. */
    String pass(String token, String before) {
      String meaning = token;
      switch (token) {
        case "SET" -> inSet = awaitsAssignment = true;
        case "FROM", "WHERE", "RETURNING", "SELECT" -> {
          inSet &= before.equals("DISTINCT");
          isInList = false;
        }
        case "(", "," -> {
          awaitsAssignment = inSet;
          meaning = isInList ? "IN" : token;
        }
        case "=" -> {
          meaning = awaitsAssignment ? "SET" : token;
          awaitsAssignment = false;
        }
        case "BETWEEN", "AND" -> {
          meaning = token.equals("BETWEEN") ? ">=" : inBetween ? "<=" : token;
          inBetween = token.equals("BETWEEN");
        }
        default -> {}
      }
      return meaning;
    }
  }

  private final class Rewrite {
    private final TokenEditor tokens;
    private final Map<Integer, String> clauses;

    Rewrite(String sql, Map<Integer, String> clauses) {
      this.clauses = clauses;
      tokens = new TokenEditor(sql);
    }

    String run() {
      Deque<Level> levels = new ArrayDeque<>(List.of(new Level()));
      String before = "";
      boolean inNewRows = false;
      for (int at = 0; at < tokens.size(); at++) {
        String token = tokens.keyword(at);
        int parameter = tokens.parameter(at);
        inNewRows =
            token.equals("INTO") || (inNewRows && !token.matches("FROM|WHERE|ON|RETURNING"));
        if (clauses.containsKey(parameter) && !isStored(at, before, inNewRows)) {
          tokens.replace(at, at, time(at, parameter, before));
        } else if (token.equals("(")) {
          levels.push(new Level());
          levels.element().isInList = tokens.keyword(at - 1).equals("IN");
        } else if (token.equals(")") && levels.size() > 1) {
          levels.pop();
        } else if (hasForms(parameter)
            && !TIGHTER.contains(before)
            && !TIGHTER.contains(tokens.keyword(at + 1))) {
          rightOperand(at, parameter, before);
        }
        before = levels.element().pass(token, before);
      }
      return tokens.edited();
    }

    /** The check needs the zone that the client has sent, which the first form may lack. */
    private String time(int at, int parameter, String before) {
      String clause = clauses.get(parameter);
      boolean asSent =
          clause.equals(TimeCollation.TROUPE_TIME_CHECKED.clause())
              && hasForms(parameter)
              && (COMPARISON.matcher(before).matches()
                  || COMPARISON.matcher(tokens.keyword(at + 1)).matches())
              && !Temporals.hasZone(arguments.get(parameter - 1));
      if (!asSent) {
        return tokens.text(at) + clause;
      }
      String sent = (String) forms.get(parameter - 1).get(1);
      arguments.add(Temporals.forms(sent, Parameters.TIMESTAMPTZ).get(0));
      return "?" + arguments.size() + clause;
    }

    private boolean isStored(int at, String before, boolean inNewRows) {
      return (before.equals("SET") || (inNewRows && before.matches("[(,]|SELECT")))
          && tokens.keyword(at + 1).matches("|[,)]|FROM|WHERE|RETURNING");
    }

    private boolean hasForms(int parameter) {
      return parameter > 0 && parameter <= forms.size() && forms.get(parameter - 1).size() > 1;
    }

    private void rightOperand(int at, int parameter, String operator) {
      String next = tokens.text(at + 1);
      boolean isLeft = next.matches("[<>]=?") || (operator.equals("IN") && !next.matches("[,)]"));
      switch (isLeft ? "" : operator) {
        case "=", "==" -> tokens.replace(at - 1, at, "IN (" + all(parameter) + ")");
        case "<>", "!=" -> tokens.replace(at - 1, at, "NOT IN (" + all(parameter) + ")");
        case "IN" -> tokens.replace(at, at, all(parameter));
        case ">=", "<" -> tokens.replace(at, at, bound(parameter, false));
        case "<=", ">" -> tokens.replace(at, at, bound(parameter, true));
        default -> leftOperand(at, parameter, BEFORE_CONDITION.contains(operator));
      }
    }

    private void leftOperand(int at, int parameter, boolean beginsCondition) {
      String operator = tokens.keyword(at + 1);
      int end = tokens.text(at + 3).equals(".") ? at + 4 : at + 2;
      String next = tokens.keyword(end + 1);
      boolean beforeName =
          beginsCondition
              && tokens.text(end).matches("[\\p{L}_\"].*")
              && next.matches("|\\)|AND|OR|THEN|ORDER|GROUP|LIMIT|RETURNING");
      if (operator.matches("[<>]=?")) {
        tokens.replace(at, at, bound(parameter, operator.matches(">=|<")));
      } else if (beforeName && operator.equals("=")) {
        tokens.replace(at, at + 1, "");
        tokens.replace(end, end, tokens.text(end) + " IN (" + all(parameter) + ")");
      } else if (beforeName && operator.equals("BETWEEN")) {
        tokens.replace(at, at + 1, bound(parameter, true) + " >=");
        tokens.replace(end + 1, end + 1, "AND " + bound(parameter, false) + " <=");
      } else if (!tokens.keyword(at + 2).equals("NULL")) {
        asStored(at, parameter);
      }
    }

    /** In a unique key, a row value and other places, it takes the form that a row has. */
    private void asStored(int at, int parameter) {
      String lookup = signature.parameter(parameter - 1).lookup();
      if (!lookup.isEmpty()) {
        tokens.replace(
            at,
            at,
            "coalesce((%s), ?%s)".formatted(new Rewrite(lookup, Map.of()).run(), parameter));
      }
    }
  }
}
