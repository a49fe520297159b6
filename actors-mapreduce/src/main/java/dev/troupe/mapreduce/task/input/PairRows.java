package dev.troupe.mapreduce.task.input;

import java.util.Arrays;
import java.util.List;

/**
 * The rows of a job's text output, which has neither a header nor quotes. A line's fields fill a
 * record's components in their order, or else the columns {@code key} and {@code value}. The last
 * column gets all further tabs, as a value may have some.
 */
final class PairRows extends TextRows {

  private final LineReader lines;
  private final List<String> names;

  PairRows(LineReader lines, List<String> components) {
    super(lines);
    this.lines = lines;
    names = components.isEmpty() ? List.of("key", "value") : components;
  }

  @Override
  public boolean next() {
    if (!lines.next()) {
      return false;
    }
    String[] fields = lines.value().split("\t", Math.max(2, names.size()));
    values = Arrays.copyOf(fields, Math.min(fields.length, names.size()), Object[].class);
    if (values.length != columns().size()) {
      name(names.subList(0, values.length));
    }
    return true;
  }

  @Override
  public Syntax syntax() {
    return Syntax.CSV;
  }
}
