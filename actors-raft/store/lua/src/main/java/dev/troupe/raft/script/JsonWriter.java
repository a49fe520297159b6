package dev.troupe.raft.script;

import java.util.HexFormat;
import java.util.List;

/** {@code cjson.encode}. Bytes above 127 pass as they are. */
final class JsonWriter {
  /** The characters with a short escape, and the letters that stand for them. */
  static final String ESCAPED = "\"\\/\b\f\n\r\t";

  static final String ESCAPES = "\"\\/bfnrt";

  private final JsonLibrary settings;
  private final Budget budget;
  private final Buffer out;
  private int depth;

  JsonWriter(JsonLibrary settings, Budget budget) {
    this.settings = settings;
    this.budget = budget;
    out = new Buffer(budget);
  }

  String document(Object value) {
    write(value);
    return out.toString();
  }

  private void write(Object value) {
    if (value == null || value == Values.JSON_NULL) out.add("null");
    else if (value instanceof Boolean) out.add(value.toString());
    else if (value instanceof Double number) out.add(number(number));
    else if (value instanceof String text) string(text);
    else if (value instanceof Table table) table(table);
    else throw refusal(" function: type not supported");
  }

  private String number(double value) {
    if (!Double.isFinite(value)) {
      if (!settings.encodeInvalid.isOn()) throw refusal(" number: must not be NaN or Inf");
      if (settings.encodeInvalid.value.equals("null")) return "null";
    }
    return Numbers.general(value, settings.precision.value, budget);
  }

  private void string(String text) {
    out.addByte('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      int escape = ESCAPED.indexOf(c);
      if (escape >= 0) out.addByte('\\').addByte(ESCAPES.charAt(escape));
      else if (c < ' ' || c == 127)
        out.addByte('\\').addByte('u').add(HexFormat.of().toHexDigits(c));
      else out.addByte(c);
    }
    out.addByte('"');
  }

  private void table(Table table) {
    if (++depth > settings.encodeDepth.value) throw refusal(", excessive nesting (" + depth + ")");
    Budget.checkDepth(depth);
    List<Object[]> pairs = table.pairs(budget);
    int length = arrayLength(pairs);
    if (length > 0) array(table, length);
    else object(pairs);
    depth--;
  }

  /** 0 for a table that is written as an object. */
  private int arrayLength(List<Object[]> pairs) {
    int max = 0;
    for (Object[] pair : pairs) {
      int index = Table.index(pair[0]);
      if (index < 1) return 0;
      max = Math.max(max, index);
    }
    long ratio = settings.sparseRatio.value;
    if (ratio == 0 || max <= ratio * pairs.size() || max <= settings.sparseSafe.value) return max;
    if (settings.sparseAsObject.isOn()) return 0;
    throw refusal(" table: excessively sparse array");
  }

  private void array(Table table, int length) {
    for (int i = 0; i < length; i++) {
      out.addByte(i == 0 ? '[' : ',');
      write(table.get(i + 1.0, budget));
    }
    out.addByte(']');
  }

  private void object(List<Object[]> pairs) {
    out.addByte('{');
    for (int i = 0; i < pairs.size(); i++) {
      if (i > 0) out.addByte(',');
      Object key = pairs.get(i)[0];
      if (key instanceof Double number) string(number(number));
      else if (key instanceof String text) string(text);
      else throw refusal(" " + Values.type(key) + ": table key must be a number or string");
      out.addByte(':');
      write(pairs.get(i)[1]);
    }
    out.addByte('}');
  }

  private ScriptError refusal(String why) {
    budget.unwind(depth);
    return new ScriptError("Cannot serialise" + why);
  }
}
