package dev.troupe.testkit.judge;

import dev.troupe.testkit.judge.History.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** What the judges share. */
final class Judges {
  private static final int MAX_TEXT = 120;

  private Judges() {}

  static void check(Optional<String> violation) {
    violation.ifPresent(
        wrong -> {
          throw new AssertionError(wrong);
        });
  }

  /** What the judge finds wrong with the first key that has anything wrong. */
  static Optional<String> byKey(
      History history, String kind, Function<List<Operation>, List<String>> judge) {
    for (Map.Entry<String, List<Operation>> key : history.allByKey().entrySet()) {
      List<String> wrong = judge.apply(key.getValue());
      if (!wrong.isEmpty()) {
        return Optional.of(kind + " " + key.getKey() + ":\n  " + String.join("\n  ", wrong));
      }
    }
    return Optional.empty();
  }

  static String show(Operation operation) {
    String end = operation.returned == Span.OPEN ? "?" : Long.toString(operation.returned);
    String text = operation.input + (operation.output == null ? "" : " = " + operation.output);
    String cut = text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT) + "...";
    return "[" + operation.invoked + " .. " + end + "] " + operation.client + ": " + cut;
  }
}
