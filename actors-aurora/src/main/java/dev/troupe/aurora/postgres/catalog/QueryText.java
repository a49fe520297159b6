package dev.troupe.aurora.postgres.catalog;

import dev.troupe.aurora.tokens.Tokens;
import java.util.ArrayList;
import java.util.List;

/** Compares a query's tokens with phrases, whatever their case, spacing and quoted names. */
final class QueryText {
  private final List<String> tokens;
  private int at;
  private String value = "";

  QueryText(String text) {
    tokens = split(text);
  }

  /** Each literal becomes a plain one, and the catalogue's schema is left out of names. */
  private static List<String> split(String text) {
    List<String> all = new ArrayList<>();
    for (Tokens in = new Tokens(text); !in.atEnd(); ) {
      if (!in.take("pg_catalog", ".")) {
        boolean isLiteral = text.startsWith("'", in.start()) || text.startsWith("E'", in.start());
        String token = in.token();
        String word = Quoting.take(in);
        all.add(isLiteral ? Quoting.literal(word) : word.matches("\\w+") ? word : token);
      }
    }
    return all;
  }

  /**
   * Passes the phrase if it comes next. In it {@code ?} stands for a literal or a parameter, and
   * {@code …} for all up to the first place where its next part follows.
   */
  boolean take(String phrase) {
    int next = at;
    boolean maySkip = false;
    for (String part : phrase.split("…", -1)) {
      List<String> words = split(part);
      while (!matches(words, next)) {
        if (!maySkip || ++next > tokens.size()) {
          return false;
        }
      }
      next += words.size();
      maySkip = true;
    }
    at = next;
    return true;
  }

  /** Whether the phrase is all that is left. */
  boolean endsAs(String phrase) {
    return take(phrase) && at == tokens.size();
  }

  private boolean matches(List<String> words, int from) {
    for (int i = 0; i < words.size(); i++) {
      String token = from + i < tokens.size() ? tokens.get(from + i) : "";
      if (words.get(i).equals("?")) {
        if (!token.startsWith("'") && !token.matches("\\$[1-9]")) {
          return false;
        }
        value = token;
      } else if (!words.get(i).equalsIgnoreCase(token)) {
        return false;
      }
    }
    return true;
  }

  /** Returns the match of the last {@code ?}, as an expression for SQLite. */
  String value() {
    return value.startsWith("$") ? "?" + value.substring(1) : value;
  }

  /** The highest number among the parameters. */
  int parameters() {
    return tokens.stream()
        .filter(it -> it.matches("\\$[1-9]"))
        .mapToInt(it -> it.charAt(1) - '0')
        .max()
        .orElse(0);
  }
}
