package dev.troupe.mapreduce.task.table;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/** A doubt about the types of {@link Convert}. It reaches the command in a counter's name. */
@InternalApi
public enum ColumnWarning {
  CHANGING(
      "typed by their values: ",
      "other values may give other types to %s; --type NAME=TYPE or --like TABLE keeps them the"
          + " same from run to run"),
  STRINGS(
      "strings because of: ",
      "these columns become strings because of such values: %s; -D csv.null, input.decimal or"
          + " input.date-format says what they mean, and --type NAME=string ends this warning"),
  STRINGS_OF_MODEL(
      "strings as in the table: ",
      "the numbers of %s become strings, as in the table's other files; convert those again with"
          + " --type, or end this warning with --type NAME=string");

  /** A counter's name is short. */
  private static final int LONGEST = 160;

  private final String prefix;
  private final String text;

  ColumnWarning(String prefix, String text) {
    this.prefix = prefix;
    this.text = text;
  }

  Optional<String> counter(List<String> columns) {
    return columns.isEmpty()
        ? Optional.empty()
        : Optional.of(prefix + BadValue.shortened(String.join(", ", columns), LONGEST));
  }

  /** The warning that a counter stands for, if it is one of these. */
  public static Optional<String> text(String counter) {
    return Stream.of(values())
        .filter(warning -> counter.startsWith(warning.prefix))
        .findFirst()
        .map(warning -> warning.text.formatted(counter.substring(warning.prefix.length())));
  }
}
