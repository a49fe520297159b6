package dev.troupe.raft.script;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** {@code cjson.decode}. Unlike Java's JSON parsers it takes strings that are not UTF-8. */
final class JsonReader {
  private final Cursor in;
  private final JsonLibrary settings;
  private final Budget budget;
  private int depth;

  JsonReader(String text, JsonLibrary settings, Budget budget) {
    budget.steps(text.length() / 2);
    this.in = new Cursor(text);
    this.settings = settings;
    this.budget = budget;
  }

  Object document() {
    Object value = value();
    if (peek() != Cursor.END) throw expected("the end");
    return value;
  }

  private int peek() {
    while (Ascii.isSpace(in.peek())) in.next();
    return in.peek();
  }

  private boolean accept(char symbol) {
    if (peek() != symbol) return false;
    in.next();
    return true;
  }

  private Object value() {
    budget.steps(6);
    if (accept('"')) return string();
    if (accept('{')) return container('}');
    if (accept('[')) return container(']');
    if (in.accept("true")) return true;
    if (in.accept("false")) return false;
    return in.accept("null") ? Values.JSON_NULL : number();
  }

  private Table container(char closing) {
    if (++depth > settings.decodeDepth.value)
      throw error("Found too many nested data structures (" + depth + ")", in.at);
    Budget.checkDepth(depth);
    Table table = new Table(budget);
    if (!accept(closing)) {
      do {
        if (closing == ']') table.append(value(), budget);
        else table.set(key(), value(), budget);
      } while (accept(','));
      if (!accept(closing))
        throw expected("comma or " + (closing == ']' ? "array" : "object") + " end");
    }
    depth--;
    return table;
  }

  private String key() {
    if (!accept('"')) throw expected("object key string");
    String key = string();
    if (!accept(':')) throw expected("colon");
    return key;
  }

  private Double number() {
    int start = in.at;
    while (Ascii.isLetterOrDigit(in.peek()) || "+-.".indexOf(in.peek()) >= 0) in.next();
    String word = in.since(start);
    Double number = word.startsWith(".") ? null : Numbers.parse(word, budget);
    if (number != null && (settings.decodeInvalid.isOn() || isStandard(word))) return number;
    in.at = start;
    throw expected("value");
  }

  private static boolean isStandard(String number) {
    Cursor digits = new Cursor(number);
    digits.accept("-");
    return digits.accept("0")
        ? "0123456789xX".indexOf(digits.peek()) < 0
        : Ascii.isDigit(digits.peek());
  }

  private String string() {
    Buffer out = new Buffer(budget);
    while (in.peek() > 0) {
      int c = in.next();
      if (c == '"') return out.toString();
      if (c == '\\') escape(out);
      else out.addByte(c);
    }
    throw error("Expected value but found unexpected end of string", in.at + 1);
  }

  private void escape(Buffer out) {
    int start = in.at;
    if (in.accept("u")) {
      int code = codePoint();
      if (code < 0) throw error("Expected value but found invalid unicode escape code", start);
      budget.steps(4);
      out.add(Values.text(Character.toString(code).getBytes(StandardCharsets.UTF_8)));
    } else {
      int index = JsonWriter.ESCAPES.indexOf(in.next());
      if (index < 0) throw error("Expected value but found invalid escape code", start);
      out.addByte(JsonWriter.ESCAPED.charAt(index));
    }
  }

  /** -1 if the escape is malformed. */
  private int codePoint() {
    int high = codeUnit();
    if (!Character.isSurrogate((char) high)) return high;
    char low = (char) (in.accept("\\u") ? codeUnit() : -1);
    return Character.isSurrogatePair((char) high, low)
        ? Character.toCodePoint((char) high, low)
        : -1;
  }

  private int codeUnit() {
    for (int i = 0; i < 4; i++) if (!HexFormat.isHexDigit(in.next())) return -1;
    return HexFormat.fromHexDigits(in.text, in.at - 4, in.at);
  }

  private ScriptError expected(String what) {
    String found =
        switch (peek()) {
          case Cursor.END -> "T_END";
          case '{' -> "T_OBJ_BEGIN";
          case '}' -> "T_OBJ_END";
          case '[' -> "T_ARR_BEGIN";
          case ']' -> "T_ARR_END";
          case ',' -> "T_COMMA";
          case ':' -> "T_COLON";
          case '"' -> "T_STRING";
          default -> Ascii.isDigit(in.peek()) ? "T_NUMBER" : "invalid token";
        };
    return error("Expected " + what + " but found " + found, in.at + 1);
  }

  private ScriptError error(String message, int position) {
    budget.unwind(depth);
    return new ScriptError(message + " at character " + position);
  }
}
