package dev.troupe.aurora.port;

import java.util.Locale;
import org.apache.pekko.annotation.InternalApi;

/**
 * A cursor over SQL that tells words, quoted text and signs apart as SQLite does, and passes over
 * blanks and comments. It refuses nothing: what is wrong, SQLite will say.
 */
@InternalApi
public final class Tokens {
  private final String sql;
  private int start;
  private int end;
  private int previousEnd;

  /** At the first token. */
  public Tokens(String sql) {
    this.sql = sql;
    next();
  }

  public boolean atEnd() {
    return start == sql.length();
  }

  /** Where this token begins. */
  public int start() {
    return start;
  }

  /** Where the token before it has ended. */
  public int previousEnd() {
    return previousEnd;
  }

  /** This token's first character, or 0 at the end. */
  public char first() {
    return atEnd() ? 0 : sql.charAt(start);
  }

  /** This token as it is written; then moves on. */
  public String take() {
    String token = sql.substring(start, end);
    next();
    return token;
  }

  /** The same in capitals. */
  public String takeWord() {
    return take().toUpperCase(Locale.ROOT);
  }

  /** The same without its quotes. */
  public String takeUnquoted() {
    String token = take();
    if (token.length() < 2 || "'\"`[".indexOf(token.charAt(0)) < 0) {
      return token;
    }
    String quote = token.substring(0, 1);
    String inner = token.substring(1, token.length() - 1);
    return quote.equals("[") ? inner : inner.replace(quote + quote, quote);
  }

  public boolean is(String word) {
    return end - start == word.length() && sql.regionMatches(true, start, word, 0, word.length());
  }

  /** Moves past these tokens if all of them come next, and otherwise stays. */
  public boolean accept(String... words) {
    int oldStart = start;
    int oldEnd = end;
    int oldPrevious = previousEnd;
    for (String word : words) {
      if (!is(word)) {
        start = oldStart;
        end = oldEnd;
        previousEnd = oldPrevious;
        return false;
      }
      next();
    }
    return true;
  }

  /** Moves past the first of these that comes next, if any does. */
  public boolean acceptAny(String... words) {
    for (String word : words) {
      if (is(word)) {
        next();
        return true;
      }
    }
    return false;
  }

  /** Moves past this token, and past all up to its partner if it opens a parenthesis. */
  public void skip() {
    int depth = 0;
    do {
      depth += first() == '(' ? 1 : first() == ')' ? -1 : 0;
      next();
    } while (depth > 0 && !atEnd());
  }

  /** The next statement of a script without its semicolon, or null if there is none. */
  public String takeStatement() {
    if (!hasStatement()) {
      return null;
    }
    int from = start;
    var unused = accept("EXPLAIN", "QUERY", "PLAN") || accept("EXPLAIN");
    if (accept("CREATE", "TRIGGER")
        || accept("CREATE", "TEMP", "TRIGGER")
        || accept("CREATE", "TEMPORARY", "TRIGGER")) {
      // Its body has semicolons. The END of a CASE never follows one.
      while (!atEnd() && !accept(";", "END")) {
        next();
      }
    }
    while (!atEnd() && first() != ';') {
      next();
    }
    return sql.substring(from, previousEnd);
  }

  /** Moves past empty statements, and tells whether another follows. */
  public boolean hasStatement() {
    while (first() == ';') {
      next();
    }
    return !atEnd();
  }

  public void next() {
    previousEnd = end;
    start = afterBlanks(end);
    char first = first();
    if (atEnd()) {
      end = start;
    } else if (first == '[') {
      end = after("]", start + 1);
    } else if (first == '\'' || first == '"' || first == '`') {
      end = start;
      do {
        end = after(String.valueOf(first), end + 1);
      } while (end < sql.length() && sql.charAt(end) == first);
    } else {
      end = start + 1;
      while (isOfWord(first) && end < sql.length() && isOfWord(sql.charAt(end))) {
        end++;
      }
    }
  }

  private int afterBlanks(int from) {
    int at = from;
    while (at < sql.length()) {
      char c = sql.charAt(at);
      if (c == ' ' || (c >= '\t' && c <= '\r') || c == '\uFEFF') {
        at++;
      } else if (c == '-' && sql.startsWith("--", at)) {
        at = after("\n", at);
      } else if (c == '/' && sql.startsWith("/*", at)) {
        at = after("*/", at + 2);
      } else {
        break;
      }
    }
    return at;
  }

  private int after(String closing, int from) {
    int at = sql.indexOf(closing, from);
    return at < 0 ? sql.length() : at + closing.length();
  }

  private static boolean isOfWord(char c) {
    return c > 127 || c == '_' || c == '$' || Character.isLetterOrDigit(c);
  }
}
