package dev.troupe.aurora.tokens;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import java.util.Locale;

/**
 * Walks over SQL text by SQLite's rules for words, quotes and comments. That is enough to route and
 * to split statements; SQLite alone parses them.
 */
public final class Tokens {
  private static final char BYTE_ORDER_MARK = 0xFEFF;

  private final String text;
  private int start;
  private int end;

  /** Stands at the first token. */
  public Tokens(String text) {
    this.text = text;
    next();
  }

  /** Passes empty statements, and tells whether another follows. */
  public boolean hasStatement() {
    return !skipEmpty().atEnd();
  }

  /** Passes a statement, and returns it up to its semicolon. A trigger's body stays whole. */
  public String takeStatement() {
    int first = start;
    skipExplain();
    if (take("CREATE")) {
      takeAny("TEMP", "TEMPORARY");
      if (take("TRIGGER")) {
        do {
          skipTo(";");
        } while (take(";") && !take("END"));
      }
    }
    skipTo(";");
    return text.substring(first, start);
  }

  /** The error for a text that goes on behind its statement. */
  public static SqlException severalStatements() {
    return new SqlException(Reason.SQL, "the text has more than one statement");
  }

  /** Goes to the next token. */
  public void next() {
    start = end;
    while (start < text.length()) {
      char c = text.charAt(start);
      if (c == ' ' || (c >= '\t' && c <= '\r') || c == BYTE_ORDER_MARK) {
        start++;
      } else if (text.startsWith("--", start)) {
        start = behind("\n", start + 2);
      } else if (text.startsWith("/*", start)) {
        start = behind("*/", start + 2);
      } else {
        break;
      }
    }
    end = start;
    if (atEnd()) {
      return;
    }
    char c = text.charAt(end++);
    if (c == '[') {
      end = behind("]", end);
    } else if (isQuote(c)) {
      end = behind(String.valueOf(c), end);
      while (end < text.length() && text.charAt(end) == c) { // a doubled quote
        end = behind(String.valueOf(c), end + 1);
      }
    } else if (isWord(c)) {
      while (end < text.length() && isWord(text.charAt(end))) {
        end++;
      }
    }
  }

  private int behind(String closing, int from) {
    int at = text.indexOf(closing, from);
    return at < 0 ? text.length() : at + closing.length();
  }

  private static boolean isQuote(char c) {
    return c == '\'' || c == '"' || c == '`';
  }

  private static boolean isWord(char c) {
    return c >= 0x80 || c == '_' || c == '$' || Character.isLetterOrDigit(c);
  }

  /** Whether no token is left. */
  public boolean atEnd() {
    return start == text.length();
  }

  /** Where the token begins in the text. */
  public int start() {
    return start;
  }

  /** The token as it is written. */
  public String token() {
    return text.substring(start, end);
  }

  /** The token as a name: without its quotes, and in lower case. */
  public String name() {
    boolean quoted = end - start > 1 && (isQuote(text.charAt(start)) || text.charAt(start) == '[');
    return (quoted ? text.substring(start + 1, end - 1) : token()).toLowerCase(Locale.ROOT);
  }

  /** Whether the token is this keyword or sign. */
  public boolean is(String word) {
    return end - start == word.length() && text.regionMatches(true, start, word, 0, word.length());
  }

  /** Passes the token if it is this keyword or sign. */
  public boolean take(String word) {
    boolean found = is(word);
    if (found) {
      next();
    }
    return found;
  }

  /** Passes these tokens if all of them come next, and otherwise none. */
  public boolean take(String... words) {
    int oldStart = start;
    int oldEnd = end;
    for (String word : words) {
      if (!take(word)) {
        start = oldStart;
        end = oldEnd;
        return false;
      }
    }
    return true;
  }

  /** Passes the token, and all up to its partner if it opens a parenthesis. */
  public void skip() {
    int depth = 0;
    do {
      depth += is("(") ? 1 : is(")") ? -1 : 0;
      next();
    } while (depth > 0 && !atEnd());
  }

  /** Whether the token is one of these words. */
  public boolean isAny(String... words) {
    for (String word : words) {
      if (is(word)) {
        return true;
      }
    }
    return false;
  }

  /** Passes the token if it is one of these. */
  public boolean takeAny(String... words) {
    boolean found = isAny(words);
    if (found) {
      next();
    }
    return found;
  }

  /** Goes to this keyword or sign, or to the end. */
  public void skipTo(String word) {
    while (!atEnd() && !is(word)) {
      next();
    }
  }

  /** Passes semicolons. */
  public Tokens skipEmpty() {
    while (is(";")) {
      next();
    }
    return this;
  }

  /** Passes {@code EXPLAIN [QUERY PLAN]}, and tells whether it was there. */
  public boolean skipExplain() {
    boolean found = take("EXPLAIN");
    if (found && take("QUERY")) {
      take("PLAN");
    }
    return found;
  }
}
