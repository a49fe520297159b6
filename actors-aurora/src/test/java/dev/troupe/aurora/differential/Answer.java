package dev.troupe.aurora.differential;

import java.math.BigDecimal;
import java.util.List;

/**
 * The outcome of a step: an error's state and message, or else the rest.
 *
 * @param values of all rows, each with its kind, as in {@code number 1} or {@code text 1}
 * @param count the rows that it has returned or changed
 */
record Answer(List<String> values, long count, List<String> types, String state, String message) {
  Answer {
    values = values == null ? List.of() : values.stream().map(Answer::normal).toList();
  }

  private static String normal(String value) {
    return value.startsWith("number ")
        ? "number " + new BigDecimal(value.substring(7)).stripTrailingZeros()
        : value;
  }

  boolean failed() {
    return state != null;
  }

  boolean agreesWith(Answer other) {
    return failed() == other.failed() && count == other.count && values.equals(other.values);
  }
}
