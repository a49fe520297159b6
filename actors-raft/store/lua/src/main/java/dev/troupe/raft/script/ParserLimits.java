package dev.troupe.raft.script;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;

/**
 * Pays in advance, token by token, for what LuaJ's parser will do. That parser limits the nesting
 * of blocks and expressions, but it recurses once for each target of an assignment, and it searches
 * lists for each name and each jump.
 */
final class ParserLimits {
  static final String NAME = "<name>";
  static final String LITERAL = "<literal>";

  private static final Set<String> ENDS_OF_VALUES =
      Set.of(NAME, LITERAL, ")", "]", "}", "end", "nil", "true", "false", "...");
  private static final int MAX_LOCALS = 200;
  private static final int MAX_COMMAS = 400;

  /** An open block or bracket. */
  private static final class Scope {
    boolean block = true;
    int functions = 1;
    int outerCommas;
    int commas;
  }

  private final Budget budget;
  private final Deque<Scope> outer = new ArrayDeque<>();
  private Scope scope = new Scope();
  private boolean afterValue;
  private int jumps;

  ParserLimits(Budget budget) {
    this.budget = budget;
  }

  boolean afterValue() {
    return afterValue;
  }

  void token(String kind, int distinctNames) {
    budget.steps(16);
    switch (kind) {
      case NAME -> {
        budget.steps(scope.functions * Math.min(distinctNames, MAX_LOCALS) / 4);
        if (afterValue) scope.commas = 0; // A new statement.
      }
      case ";", "local", "return", "for", "then" -> scope.commas = 0;
      case "," -> {
        if (scope.block && ++scope.commas + scope.outerCommas > MAX_COMMAS)
          throw ScriptError.ofLimit("statement has too many variables or values");
        budget.scan(scope.commas);
      }
      case "and", "or", "else", "elseif", "break" -> budget.steps(++jumps / 3 + outer.size());
      case "function", "do", "if", "repeat" -> open(true, kind.equals("function"));
      case "(", "[", "{" -> open(false, false);
      case "end", "until", ")", "]", "}" -> scope = outer.isEmpty() ? scope : outer.pop();
      default -> {}
    }
    afterValue = ENDS_OF_VALUES.contains(kind);
  }

  private void open(boolean block, boolean function) {
    Scope inner = new Scope();
    inner.block = block;
    inner.functions = scope.functions + (function ? 1 : 0);
    inner.outerCommas = scope.outerCommas + scope.commas;
    outer.push(scope);
    scope = inner;
  }
}
