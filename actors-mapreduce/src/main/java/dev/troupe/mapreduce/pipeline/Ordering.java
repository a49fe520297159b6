package dev.troupe.mapreduce.pipeline;

import dev.troupe.mapreduce.pipeline.operator.SortKey;
import dev.troupe.mapreduce.pipeline.type.UserFunction;

/**
 * An order of rows. Strings are ordered by their code points, records by their components, and a
 * missing value comes last in both directions. Equal rows come in the same order in every run.
 */
public final class Ordering<T> {
  private final SortKey key;

  private Ordering(SortKey key) {
    this.key = key;
  }

  /** The least value first. */
  public static <T, V> Ordering<T> ascending(Fn<T, V> value) {
    return new Ordering<T>(SortKey.NONE).thenAscending(value);
  }

  /** The greatest value first. */
  public static <T, V> Ordering<T> descending(Fn<T, V> value) {
    return new Ordering<T>(SortKey.NONE).thenDescending(value);
  }

  /** Among rows that are equal so far, the least value first. */
  public <V> Ordering<T> thenAscending(Fn<T, V> value) {
    return new Ordering<>(key.then(UserFunction.of(value), false));
  }

  /** Among rows that are equal so far, the greatest value first. */
  public <V> Ordering<T> thenDescending(Fn<T, V> value) {
    return new Ordering<>(key.then(UserFunction.of(value), true));
  }

  SortKey key() {
    return key;
  }
}
