package dev.troupe.raft.script;

import java.util.List;

/** {@code cjson}, and its settings, which last for one run. */
final class JsonLibrary {
  static final Table TABLE =
      new Library()
          .function(
              "encode", a -> new JsonWriter(a.run().json, a.budget()).document(single(a).get(1)))
          .function(
              "decode",
              a -> new JsonReader(single(a).string(1), a.run().json, a.budget()).document())
          .value("null", Values.JSON_NULL)
          .function("encode_keep_buffer", a -> a.run().json.keepBuffer.configure(a, 1))
          .function("encode_max_depth", a -> a.run().json.encodeDepth.configure(a, 1))
          .function("decode_max_depth", a -> a.run().json.decodeDepth.configure(a, 1))
          .function("encode_number_precision", a -> a.run().json.precision.configure(a, 1))
          .function("encode_invalid_numbers", a -> a.run().json.encodeInvalid.configure(a, 1))
          .function("decode_invalid_numbers", a -> a.run().json.decodeInvalid.configure(a, 1))
          .function("encode_sparse_array", a -> a.run().json.configureSparse(a))
          .build();

  /** A setting that is a number. */
  static final class Range {
    private final int min;
    private final int max;
    int value;

    Range(int value, int min, int max) {
      this.value = value;
      this.min = min;
      this.max = max;
    }

    Object configure(Args a, int n) {
      int wanted = a.integer(n, value);
      if (wanted < min || wanted > max)
        throw a.bad(n, "expected integer between " + min + " and " + max);
      value = wanted;
      return (double) value;
    }
  }

  /** A setting that is true, false, or one of some words. */
  static final class Switch {
    private final List<String> words;
    Object value;

    Switch(boolean value, String... words) {
      this.value = value;
      this.words = List.of(words);
    }

    boolean isOn() {
      return Values.isTrue(value);
    }

    Object configure(Args a, int n) {
      Object wanted = a.get(n);
      if (wanted == null) return value;
      if (wanted.equals("on") || wanted.equals("off")) value = wanted.equals("on");
      else if (wanted instanceof Boolean || words.contains(wanted)) value = wanted;
      else throw a.bad(n, "invalid option '" + a.string(n) + "'");
      return value;
    }
  }

  final Range encodeDepth = new Range(Budget.DEPTH, 1, Integer.MAX_VALUE);
  final Range decodeDepth = new Range(Budget.DEPTH, 1, Integer.MAX_VALUE);
  final Range precision = new Range(14, 1, 14);
  final Range sparseRatio = new Range(2, 0, Integer.MAX_VALUE);
  final Range sparseSafe = new Range(10, 0, Integer.MAX_VALUE);
  final Switch sparseAsObject = new Switch(false);
  final Switch encodeInvalid = new Switch(false, "null");
  final Switch decodeInvalid = new Switch(true);
  private final Switch keepBuffer = new Switch(true);

  private Object configureSparse(Args a) {
    return Values.several(
        sparseAsObject.configure(a, 1), sparseRatio.configure(a, 2), sparseSafe.configure(a, 3));
  }

  private static Args single(Args a) {
    if (a.count() != 1) throw a.bad(1, "expected 1 argument");
    return a;
  }
}
