package dev.troupe.aurora.engine;

import java.util.List;

/**
 * One statement, to be run once for each list of arguments.
 *
 * @param names of the arguments; empty if they go by position
 * @param changesRows whether it is an INSERT, UPDATE or DELETE, which set {@code changes()}
 */
public record Query(
    String sql, List<String> names, List<List<Object>> arguments, boolean changesRows) {

  /** A statement without arguments that changes no rows. */
  public static Query of(String sql) {
    return new Query(sql, List.of(), List.of(List.of()), false);
  }

  /** What it counts towards a limit. */
  public long bytes() {
    long sum = sql.length();
    for (List<Object> row : arguments) {
      sum += Limits.bytes(row);
    }
    return sum;
  }
}
