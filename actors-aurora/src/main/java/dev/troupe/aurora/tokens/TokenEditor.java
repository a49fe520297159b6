package dev.troupe.aurora.tokens;

import dev.troupe.aurora.types.Inference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Replaces tokens of a statement, and keeps all other text. An operator or ?1 is one token. */
public final class TokenEditor {
  private static final Set<String> OPERATORS =
      Set.of("<=", ">=", "<>", "!=", "==", "<<", ">>", "->", "->>", "::", "||");

  /** Nested comparisons that repeat their operands grow exponentially. */
  private static final int MAX_ADDED = 1 << 20;

  private final String sql;
  private final SortedMap<Integer, String> replacements = new TreeMap<>();
  private final SortedMap<Integer, String> suffixes = new TreeMap<>();
  private final int[] starts;
  private final int[] ends;
  private Map<Integer, Integer> partners;

  /** A parser asks for one token many times in a row. */
  private int lastAsked = -1;

  private String lastKeyword = "";

  /** Splits the statement. */
  public TokenEditor(String sql) {
    this.sql = sql;
    IntStream.Builder allStarts = IntStream.builder();
    IntStream.Builder allEnds = IntStream.builder();
    for (Tokens in = new Tokens(sql); !in.atEnd(); ) {
      int start = in.start();
      String token = in.token();
      for (in.next(); in.start() == start + token.length() && continues(token, in); in.next()) {
        token += in.token();
      }
      allStarts.add(start);
      allEnds.add(start + token.length());
    }
    starts = allStarts.build().toArray();
    ends = allEnds.build().toArray();
  }

  private static boolean continues(String token, Tokens next) {
    if (next.atEnd() || token.length() > 2) {
      return false;
    }
    return token.equals("?")
        ? Character.isDigit(next.token().charAt(0))
        : OPERATORS.contains(token + next.token());
  }

  /** The number of tokens. */
  public int size() {
    return starts.length;
  }

  /** As it was written; empty beyond either end. */
  public String text(int at) {
    return at < 0 || at >= size() ? "" : sql.substring(starts[at], ends[at]);
  }

  /** Whether the next token follows it without a gap. */
  public boolean touchesNext(int at) {
    return at >= 0 && at + 1 < size() && ends[at] == starts[at + 1];
  }

  /** The next token, or the one behind its partner if this one opens a parenthesis or a CASE. */
  public int behind(int at) {
    if (partners == null) {
      partners = new HashMap<>();
      Deque<Integer> open = new ArrayDeque<>();
      for (int i = 0; i < size(); i++) {
        if (text(i).equals("(") || keyword(i).equals("CASE")) {
          open.push(i);
        } else if (text(i).equals(")")
            || (keyword(i).equals("END") && !open.isEmpty() && !text(open.peek()).equals("("))) {
          partners.put(open.poll(), i);
        }
      }
    }
    return partners.getOrDefault(at, at) + 1;
  }

  /** The first token of each element of a list. */
  public List<Integer> elements(int parenthesis) {
    List<Integer> firsts = new ArrayList<>(List.of(parenthesis + 1));
    for (int at = parenthesis + 1; !keyword(at).matches("|\\)|SELECT"); at = behind(at)) {
      if (text(at).equals(",")) {
        firsts.add(at + 1);
      }
    }
    return firsts;
  }

  /** The first such keyword outside parentheses, or else the end. */
  public int find(String keyword) {
    int at = 0;
    while (at < size() && !keyword(at).equals(keyword)) {
      at = behind(at);
    }
    return at;
  }

  /** A name or a text without its quotes. */
  public String unquoted(int at) {
    return unquoted(text(at));
  }

  /** Removes the quotes of a token, if it has any. */
  public static String unquoted(String token) {
    if (token.length() < 2 || "'\"`[".indexOf(token.charAt(0)) < 0) {
      return token;
    }
    String quote = token.substring(0, 1);
    return token.substring(1, token.length() - 1).replace(quote + quote, quote);
  }

  /** A part of the statement without its replacements. Both ends are included. */
  public String written(int first, int last) {
    return sql.substring(starts[first], ends[last]);
  }

  /** The token in upper case. */
  public String keyword(int at) {
    if (at != lastAsked) {
      lastAsked = at;
      lastKeyword = text(at).toUpperCase(Locale.ROOT);
    }
    return lastKeyword;
  }

  /** The number of a parameter such as $1 or ?1, and 0 for any other token. */
  public int parameter(int at) {
    String token = text(at);
    boolean marked = token.startsWith("$") || token.startsWith("?");
    return marked && token.matches(".[0-9]{1,9}") ? Integer.parseInt(token.substring(1)) : 0;
  }

  /** Both ends are included. */
  public void replace(int first, int last, String text) {
    IntStream.rangeClosed(first, last).forEach(at -> replacements.put(at, ""));
    replacements.put(first, " " + text + " ");
    suffixes.subMap(first, last).clear();
  }

  /** Puts a text between a token and the next one, where a replacement of either leaves it. */
  public void append(int at, String text) {
    suffixes.put(at, " " + text.strip());
  }

  /** The statement with its replacements. */
  public String edited() {
    return size() == 0
        ? sql
        : edited(0, size() - 1, Map.of()) + suffixes.getOrDefault(size() - 1, "");
  }

  /** A part of the statement, with some further tokens replaced. Both ends are included. */
  public String edited(int first, int last, Map<Integer, String> further) {
    SortedMap<Integer, String> all = new TreeMap<>(replacements.subMap(first, last + 1));
    suffixes
        .subMap(first, last)
        .forEach((at, text) -> all.put(at, all.getOrDefault(at, text(at)) + text));
    further.forEach((at, text) -> all.put(at, " " + text + " "));
    StringBuilder out = new StringBuilder();
    int copied = starts[first];
    for (Map.Entry<Integer, String> it : all.subMap(first, last + 1).entrySet()) {
      out.append(sql, copied, starts[it.getKey()]).append(it.getValue());
      copied = ends[it.getKey()];
    }
    if (out.length() > MAX_ADDED + 32L * sql.length()) {
      throw Inference.tooComplex();
    }
    return out.append(sql, copied, ends[last]).toString();
  }
}
