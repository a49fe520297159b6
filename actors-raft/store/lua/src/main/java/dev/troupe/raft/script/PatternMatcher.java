package dev.troupe.raft.script;

import java.util.HexFormat;

/**
 * Lua's patterns (Lua 5.1 Reference Manual, §5.4.1), by backtracking that pays for each attempt.
 */
final class PatternMatcher {
  private static final int MAX_CAPTURES = 32;
  private static final int FAILED = -1;

  // In place of the end of a capture.
  private static final int OPEN = -1;
  private static final int POSITION = -2;

  private final String text;
  private final String pattern;
  private final boolean anchored;
  private final Budget budget;
  private final int[] starts = new int[MAX_CAPTURES];
  private final int[] ends = new int[MAX_CAPTURES];
  private int captures;
  private int depth;
  private int start;
  private int end;
  private int resume;

  PatternMatcher(String text, String pattern, boolean anchored, Budget budget) {
    budget.steps(8);
    this.text = text;
    this.pattern = pattern;
    this.anchored = anchored;
    this.budget = budget;
  }

  boolean findNext() {
    return find(resume);
  }

  boolean find(int from) {
    for (start = from; start <= (anchored ? from : text.length()); start++) {
      captures = 0;
      depth = 0;
      end = match(start, anchored ? 1 : 0);
      if (end != FAILED) {
        resume = Math.max(end, start + 1);
        return true;
      }
    }
    return false;
  }

  int start() {
    return start;
  }

  int end() {
    return end;
  }

  int captureCount() {
    return captures;
  }

  String matched() {
    return budget.substring(text, start, end);
  }

  Object capture(int index) {
    if (index == 0 && captures == 0) return matched();
    if (index >= captures) throw error("invalid capture index");
    if (ends[index] == OPEN) throw error("unfinished capture");
    return ends[index] == POSITION
        ? (Object) (starts[index] + 1.0)
        : budget.substring(text, starts[index], ends[index]);
  }

  Object[] capturesOrMatch() {
    Object[] values = new Object[Math.max(captures, 1)];
    for (int i = 0; i < values.length; i++) values[i] = capture(i);
    return values;
  }

  private ScriptError error(String message) {
    budget.unwind(depth);
    return new ScriptError(message);
  }

  private int symbol(int p) {
    return p < pattern.length() ? pattern.charAt(p) : Cursor.END;
  }

  /** Matches the pattern from p against the text from t, and returns where the match ends. */
  private int match(int t, int p) {
    Budget.checkDepth(++depth);
    int result = matchItems(t, p);
    depth--;
    return result;
  }

  private int matchItems(int t, int p) {
    while (t != FAILED) {
      budget.steps(1);
      int c = symbol(p);
      int next = symbol(p + 1);
      if (c == Cursor.END) return t;
      if (c == '(') return next == ')' ? open(t, p + 2, POSITION) : open(t, p + 1, OPEN);
      if (c == ')') return close(t, p + 1);
      if (c == '$' && next == Cursor.END) return t == text.length() ? t : FAILED;
      if (c == '%' && next == 'b') {
        t = balanced(t, symbol(p + 2), symbol(p + 3));
        p += 4;
      } else if (c == '%' && next == 'f') {
        t = frontier(t, p + 2);
        p = classEnd(p + 2);
      } else if (c == '%' && Ascii.isDigit(next)) {
        t = backReference(t, next - '1');
        p += 2;
      } else {
        int after = classEnd(p);
        int quantifier = symbol(after);
        if (quantifier == '-') return shortest(t, p, after);
        if (quantifier == '?') return longest(t, p, after, 0, 1);
        if (quantifier == '*') return longest(t, p, after, 0, Integer.MAX_VALUE);
        if (quantifier == '+') return longest(t, p, after, 1, Integer.MAX_VALUE);
        t = accepts(t, p, after) ? t + 1 : FAILED;
        p = after;
      }
    }
    return FAILED;
  }

  private int longest(int t, int p, int after, int least, int most) {
    int count = 0;
    while (count < most && accepts(t + count, p, after)) count++;
    int result = FAILED;
    for (; count >= least && result == FAILED; count--) result = match(t + count, after + 1);
    return result;
  }

  private int shortest(int t, int p, int after) {
    int result = match(t, after + 1);
    while (result == FAILED && accepts(t, p, after)) result = match(++t, after + 1);
    return result;
  }

  private int open(int t, int p, int kind) {
    if (captures == MAX_CAPTURES) throw error("too many captures");
    starts[captures] = t;
    ends[captures++] = kind;
    int result = match(t, p);
    if (result == FAILED) captures--;
    return result;
  }

  private int close(int t, int p) {
    int index = captures - 1;
    while (index >= 0 && ends[index] != OPEN) index--;
    if (index < 0) throw error("invalid pattern capture");
    ends[index] = t;
    int result = match(t, p);
    if (result == FAILED) ends[index] = OPEN;
    return result;
  }

  private int balanced(int t, int opening, int closing) {
    if (closing == Cursor.END) throw error("unbalanced pattern");
    if (t == text.length() || text.charAt(t) != opening) return FAILED;
    int level = 1;
    while (level > 0 && ++t < text.length()) {
      budget.steps(1);
      if (text.charAt(t) == closing) level--;
      else if (text.charAt(t) == opening) level++;
    }
    return level == 0 ? t + 1 : FAILED;
  }

  private int frontier(int t, int p) {
    if (symbol(p) != '[') throw error("missing '[' after '%f' in pattern");
    int after = classEnd(p);
    boolean before = inSet(t == 0 ? 0 : text.charAt(t - 1), p, after);
    return !before && inSet(t == text.length() ? 0 : text.charAt(t), p, after) ? t : FAILED;
  }

  private int backReference(int t, int index) {
    if (index < 0 || index >= captures || ends[index] == OPEN) throw error("invalid capture index");
    if (ends[index] == POSITION) return FAILED;
    int length = ends[index] - starts[index];
    budget.scan(length);
    return text.regionMatches(t, text, starts[index], length) ? t + length : FAILED;
  }

  /** The position after the character class that starts at p. */
  private int classEnd(int p) {
    if (symbol(p) == '%') {
      if (symbol(p + 1) == Cursor.END) throw error("malformed pattern (ends with '%')");
      return p + 2;
    }
    if (symbol(p) != '[') return p + 1;
    p += symbol(p + 1) == '^' ? 2 : 1;
    do {
      budget.steps(1);
      if (symbol(p) == Cursor.END) throw error("malformed pattern (missing ']')");
      p += symbol(p) == '%' ? 2 : 1;
    } while (symbol(p) != ']');
    return p + 1;
  }

  private boolean accepts(int t, int p, int after) {
    budget.steps(1);
    if (t == text.length()) return false;
    int c = text.charAt(t);
    return switch (symbol(p)) {
      case '.' -> true;
      case '%' -> inClass(c, symbol(p + 1));
      case '[' -> inSet(c, p, after);
      default -> symbol(p) == c;
    };
  }

  private boolean inSet(int c, int p, int after) {
    budget.steps((after - p) / 2);
    boolean negated = symbol(p + 1) == '^';
    boolean found = false;
    for (int i = p + (negated ? 2 : 1); i < after - 1 && !found; i++) {
      int first = symbol(i);
      if (first == '%') {
        found = inClass(c, symbol(++i));
      } else {
        if (symbol(i + 1) == '-' && i + 2 < after - 1) i += 2;
        found = first <= c && c <= symbol(i);
      }
    }
    return found != negated;
  }

  private static boolean inClass(int c, int letter) {
    boolean wanted = !Ascii.isUpper(letter);
    return switch (wanted ? letter : letter + 'a' - 'A') {
      case 'a' -> wanted == Ascii.isLetter(c);
      case 'c' -> wanted == (c < ' ' || c == 127);
      case 'd' -> wanted == Ascii.isDigit(c);
      case 'l' -> wanted == Ascii.isLower(c);
      case 'p' -> wanted == (c > ' ' && c < 127 && !Ascii.isLetterOrDigit(c));
      case 's' -> wanted == Ascii.isSpace(c);
      case 'u' -> wanted == Ascii.isUpper(c);
      case 'w' -> wanted == Ascii.isLetterOrDigit(c);
      case 'x' -> wanted == HexFormat.isHexDigit(c);
      case 'z' -> wanted == (c == 0);
      default -> c == letter;
    };
  }
}
