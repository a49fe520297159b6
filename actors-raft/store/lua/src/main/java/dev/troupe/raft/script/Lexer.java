package dev.troupe.raft.script;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads the tokens of Lua 5.1, and writes them for LuaJ with each name and literal replaced by its
 * number in a list: {@code x = 2^0.5} becomes {@code _0 = "1" ^ "2"}. So LuaJ folds no constants
 * (its powers are inexact and depend on static state), its hash tables see no keys that a script
 * chose, and Lua 5.2's {@code goto} and {@code _ENV} are ordinary names.
 */
final class Lexer {
  /** The compiler itself declares {@code self}, so that name stays too. */
  private static final Set<String> KEPT =
      Set.of(
          "and break do else elseif end false for function if in local nil not or repeat return then true until while self"
              .split(" "));

  private static final List<String> LONG_OPERATORS = List.of("...", "..", "==", "~=", "<=", ">=");

  private final Cursor in;
  private final Budget budget;
  private final ParserLimits limits;
  private final StringBuilder out = new StringBuilder();
  private final List<Object> symbols = new ArrayList<>();
  private final Map<String, Integer> strings = new HashMap<>();
  private final Map<String, Integer> numerals = new HashMap<>();
  private int line = 1;

  Lexer(String source, Budget budget) {
    this.in = new Cursor(source);
    this.budget = budget;
    this.limits = new ParserLimits(budget);
  }

  int line() {
    return line;
  }

  /** The name or literal that a string in LuaJ's output stands for. */
  Object original(String symbol) {
    int start = symbol.startsWith("_") ? 1 : 0;
    return Ascii.isDigit(symbol.charAt(start))
        ? symbols.get(Integer.parseInt(symbol.substring(start)))
        : symbol;
  }

  String rewrite() {
    out.append(' '); // LuaJ would skip a first line that starts with '#'.
    while (in.remaining() > 0) {
      int c = in.peek();
      if (newline()) continue;
      if (Ascii.isSpace(c)) in.next();
      else if (in.accept("--")) comment();
      else if (Ascii.isDigit(c) || (c == '.' && Ascii.isDigit(in.peek(1)))) number();
      else if (isWordPart(c)) word();
      else if (c == '"' || c == '\'') string(quoted());
      else if (bracketLength('[') > 0) string(bracketed("string"));
      else operator();
    }
    return out.toString();
  }

  private static boolean isWordPart(int c) {
    return Ascii.isLetterOrDigit(c) || c == '_';
  }

  private boolean atEndOfLine() {
    return in.peek() == '\n' || in.peek() == '\r' || in.peek() == Cursor.END;
  }

  private boolean newline() {
    if (!atEndOfLine() || in.remaining() == 0) return false;
    in.accept(in.next() == '\n' ? "\r" : "\n");
    line++;
    out.append('\n');
    return true;
  }

  private void emit(String kind, String token) {
    limits.token(kind, strings.size());
    out.append(token).append(' ');
  }

  private int symbol(Map<String, Integer> known, String key, Object value) {
    Integer index = known.putIfAbsent(key, symbols.size());
    if (index != null) return index;
    symbols.add(value);
    return symbols.size() - 1;
  }

  private void comment() {
    if (bracketLength('[') > 0) bracketed("comment");
    else while (!atEndOfLine()) in.next();
  }

  private void word() {
    int start = in.at;
    while (isWordPart(in.peek())) in.next();
    String word = in.since(start);
    if (KEPT.contains(word)) emit(word.equals("self") ? ParserLimits.NAME : word, word);
    else emit(ParserLimits.NAME, "_" + symbol(strings, word, word));
  }

  private void number() {
    int start = in.at;
    while (Ascii.isDigit(in.peek()) || in.peek() == '.') in.next();
    if ((in.accept("e") || in.accept("E")) && !in.accept("+")) in.accept("-");
    while (isWordPart(in.peek())) in.next();
    String numeral = in.since(start);
    Double value = Numbers.parse(numeral, budget);
    if (value == null) throw new ScriptError("malformed number near '" + numeral + "'");
    // As a string, the numeral would pass for the argument of a call.
    if (limits.afterValue()) throw new ScriptError("unexpected symbol near '" + numeral + "'");
    emit(ParserLimits.LITERAL, "\"" + symbol(numerals, numeral, value) + "\"");
  }

  private void string(String value) {
    emit(ParserLimits.LITERAL, "\"" + symbol(strings, value, value) + "\"");
  }

  private String quoted() {
    int quote = in.next();
    StringBuilder value = new StringBuilder();
    while (!atEndOfLine()) {
      int c = in.next();
      if (c == quote) return value.toString();
      value.append((char) (c == '\\' ? escaped() : c));
    }
    throw new ScriptError("unfinished string");
  }

  private int escaped() {
    if (newline()) return '\n';
    if (Ascii.isDigit(in.peek())) {
      int code = in.digits(3);
      if (code > 255) throw new ScriptError("escape sequence too large");
      return code;
    }
    int c = in.next();
    int control = "abtnvfr".indexOf(c); // The codes 7 to 13.
    return control < 0 ? c : 7 + control;
  }

  /** The length of a long bracket such as {@code [==[} at the cursor, or 0. */
  private int bracketLength(char bracket) {
    if (in.peek() != bracket) return 0;
    int length = 1;
    while (in.peek(length) == '=') length++;
    return in.peek(length) == bracket ? length + 1 : 0;
  }

  private String bracketed(String what) {
    int length = bracketLength('[');
    in.at += length;
    newline();
    StringBuilder value = new StringBuilder();
    while (bracketLength(']') != length) {
      if (in.remaining() == 0) throw new ScriptError("unfinished long " + what);
      value.append(newline() ? '\n' : (char) in.next());
    }
    in.at += length;
    return value.toString();
  }

  private void operator() {
    for (String operator : LONG_OPERATORS) {
      if (in.accept(operator)) {
        emit(operator, operator);
        return;
      }
    }
    int c = in.next();
    if (c < ' ' || c > '~') throw new ScriptError("unexpected symbol near 'char(" + c + ")'");
    String operator = String.valueOf((char) c);
    emit(operator, operator);
  }
}
