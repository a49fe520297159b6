package dev.troupe.mapreduce.formats;

import dev.troupe.mapreduce.task.filter.RowFilter;
import dev.troupe.mapreduce.task.filter.RowFilter.Range;
import dev.troupe.mapreduce.task.filter.RowFilter.Term;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Makes the terms of filters, and their parameter. */
final class Filters {
  private Filters() {}

  static Term is(String column, Object value) {
    return between(column, value, value);
  }

  static Term between(String column, Object min, Object greatest) {
    return new Term(column, List.of(new Range(min, true, greatest, true)));
  }

  /** One or two ranges whose ends are open, or among these values. */
  static Term random(String column, List<?> values, Random random) {
    return new Term(
        column,
        Stream.generate(
                () -> {
                  Object min = end(values, random);
                  return random.nextBoolean()
                      ? new Range(min, true, min, true)
                      : new Range(
                          min, random.nextBoolean(), end(values, random), random.nextBoolean());
                })
            .limit(1 + random.nextInt(2))
            .toList());
  }

  private static Object end(List<?> values, Random random) {
    return random.nextInt(5) == 0 ? null : values.get(random.nextInt(values.size()));
  }

  static String where(Term... terms) {
    return RowFilter.PARAMETER + "=" + new RowFilter(List.of(terms)).toParameter();
  }
}
