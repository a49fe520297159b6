package dev.troupe.company.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javassist.bytecode.AccessFlag;

/**
 * One line of a release's file: a type, or a member of the type above it. The line has five fields
 * in the notation of class files (JVMS §4.3, §4.7.9), and "-" stands for an empty one.
 *
 * @param type a member's descriptor, or a type's superclass
 * @param others a method's exceptions, or a type's interfaces
 * @param generics the generic signature, or an empty string
 */
record Signature(String name, int flags, String type, List<String> others, String generics) {

  /** Class files keep this in an attribute, so we give it a bit beyond theirs. */
  static final int SEALED = 1 << 16;

  /**
   * The words of the flags by their bits (JVMS §4.1, §4.6). Callers cannot see the unnamed ones.
   */
  private static final List<String> FLAGS =
      List.of(
          ("public,,protected,static,final,,bridge,varargs,"
                  + ",interface,abstract,,synthetic,annotation,enum,,sealed")
              .split(",", -1));

  static Signature parse(String line) {
    String[] fields = line.strip().split(" ", -1);
    if (fields.length != 5) {
      throw new IllegalArgumentException("expected five fields: " + line);
    }
    int flags = 0;
    for (String word : list(fields[1])) {
      flags |= 1 << Objects.checkIndex(FLAGS.indexOf(word), FLAGS.size());
    }
    return new Signature(
        fields[0], flags, fields[2], list(fields[3]), String.join(",", list(fields[4])));
  }

  String line() {
    List<String> words = new ArrayList<>();
    for (int bit = 0; bit < FLAGS.size(); bit++) {
      if (has(1 << bit) && !FLAGS.get(bit).isEmpty()) {
        words.add(FLAGS.get(bit));
      }
    }
    return String.join(" ", name, field(words), type, field(others), field(List.of(generics)));
  }

  boolean has(int flag) {
    return (flags & flag) != 0;
  }

  boolean isOpenToSubtypes() {
    return !has(AccessFlag.FINAL | AccessFlag.ENUM | SEALED);
  }

  private static List<String> list(String field) {
    return field.equals("-") ? List.of() : List.of(field.split(",", -1));
  }

  private static String field(List<String> words) {
    String joined = String.join(",", words);
    return joined.isEmpty() ? "-" : joined;
  }
}
