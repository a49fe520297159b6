package dev.troupe.aurora.postgres;

import dev.troupe.aurora.tokens.TokenEditor;
import dev.troupe.aurora.types.Signature;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The statement that is compiled to learn the types of {@link Literals}. A view takes no
 * parameters, and a long INSERT would take seconds, so a query or a single row stands in.
 *
 * @param places for each literal the index of its parameter here; empty for the statement itself
 */
record Probe(String sql, List<Integer> places, boolean hasResults) {
  static final String VIEW = "CREATE VIEW";

  /** Up to so many literals, each gets its own lookup of the form that a unique key has. */
  private static final int FEW = 200;

  /** The tokens of a statement whose analysis is quick. */
  static final int SHORT = 2_000;

  /** Whether it is a view, or a table that a query fills. */
  static boolean definesByQuery(Command.Sql sql) {
    if (!sql.tag().equals("CREATE TABLE")) {
      return sql.tag().equals(VIEW);
    }
    TokenEditor tokens = new TokenEditor(sql.statements().get(0));
    return tokens.find("AS") < tokens.size();
  }

  static Probe of(Literals literals, String tag) {
    Probe whole = new Probe(literals.sql(), List.of(), true);
    int count = literals.texts().size();
    if (tag.startsWith("CREATE")) {
      TokenEditor tokens = new TokenEditor(literals.sql());
      return new Probe(
          from(tokens, tokens.find("AS") + 1),
          IntStream.range(0, literals.before() + count).boxed().toList(),
          false);
    } else if (tag.equals("INSERT") && literals.before() == 0) {
      TokenEditor tokens = new TokenEditor(literals.sql());
      return count > FEW || tokens.size() > SHORT ? oneRow(tokens, count, whole) : whole;
    }
    return whole;
  }

  /** The whole statement, unless each literal is a value of a row or stands behind the rows. */
  private static Probe oneRow(TokenEditor tokens, int count, Probe whole) {
    List<Integer> places = new ArrayList<>();
    int first = tokens.find("VALUES") + 1;
    int end = first - 1;
    int width = 0;
    while ((end < first || tokens.text(end).equals(",")) && tokens.text(end + 1).equals("(")) {
      List<Integer> row = tokens.elements(end + 1);
      width = Math.max(width, row.size());
      for (int i = 0; i < row.size(); i++) {
        if (tokens.parameter(row.get(i)) > 0 && tokens.text(row.get(i) + 1).matches("[,)]")) {
          places.add(i);
        }
      }
      end = tokens.behind(end + 1);
    }
    int next = width;
    for (int at = end; at < tokens.size(); at++) {
      if (tokens.parameter(at) > 0) {
        places.add(next++);
        tokens.replace(at, at, "?" + next);
      }
    }
    if (width == 0 || places.size() != count) {
      return whole;
    }
    String row =
        IntStream.rangeClosed(1, width).mapToObj(i -> "?" + i).collect(Collectors.joining(", "));
    tokens.replace(first, end - 1, "(" + row + ")");
    return new Probe(tokens.edited(), places, true);
  }

  private static String from(TokenEditor tokens, int first) {
    return first < tokens.size() ? tokens.edited(first, tokens.size() - 1, Map.of()) : "";
  }

  /** The statement's signature, given this one's. Its lookups would name other parameters. */
  Signature ofStatement(Signature found) {
    if (places.isEmpty()) {
      return found;
    }
    List<Signature.Parameter> parameters =
        places.stream()
            .map(found::parameter)
            .map(it -> new Signature.Parameter(it.type(), "", it.traits(), it.schemaTexts()))
            .toList();
    Signature results = hasResults ? found : Signature.UNKNOWN;
    return new Signature(results.columns(), parameters, results.results());
  }
}
