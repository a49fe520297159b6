package dev.troupe.mapreduce.pipeline;

import dev.troupe.mapreduce.pipeline.aggregate.Aggregator;
import dev.troupe.mapreduce.pipeline.aggregate.Collect;
import dev.troupe.mapreduce.pipeline.aggregate.Count;
import dev.troupe.mapreduce.pipeline.aggregate.DistinctCount;
import dev.troupe.mapreduce.pipeline.aggregate.Extreme;
import dev.troupe.mapreduce.pipeline.aggregate.Fold;
import dev.troupe.mapreduce.pipeline.aggregate.Percentile;
import dev.troupe.mapreduce.pipeline.aggregate.Present;
import dev.troupe.mapreduce.pipeline.aggregate.Total;
import dev.troupe.mapreduce.pipeline.operator.SortKey;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import java.util.List;
import java.util.Optional;

/** Makes one value of many rows. Tasks aggregate their own rows before the shuffle. */
@SuppressWarnings("UnusedTypeParameter") // They tie it to its rows and its result.
public final class Aggregate<T, R> {
  private final Aggregator aggregator;

  private Aggregate(Aggregator aggregator) {
    this.aggregator = aggregator;
  }

  /** The number of rows. */
  public static <T> Aggregate<T, Long> count() {
    return new Aggregate<>(new Count());
  }

  /** The number of different values; a missing one is not counted. */
  public static <T, V> Aggregate<T, Long> countDistinct(Fn<T, V> value) {
    return new Aggregate<>(DistinctCount.of(UserFunction.of(value)));
  }

  /**
   * The exact sum, in the values' own type: doubles are rounded once, at the end, and a whole
   * number that does not fit fails the pipeline.
   */
  public static <T, N extends Number> Aggregate<T, N> sum(Fn<T, N> value) {
    return new Aggregate<>(Total.sum(UserFunction.of(value)));
  }

  /** The exact sum, divided by the number of rows. */
  public static <T, N extends Number> Aggregate<T, Double> mean(Fn<T, N> value) {
    return new Aggregate<>(Total.mean(UserFunction.of(value)));
  }

  /** The least value. */
  public static <T, V extends Comparable<?>> Aggregate<T, V> min(Fn<T, V> value) {
    return new Aggregate<>(Extreme.of(UserFunction.of(value), false));
  }

  /** The greatest value. */
  public static <T, V extends Comparable<?>> Aggregate<T, V> max(Fn<T, V> value) {
    return new Aggregate<>(Extreme.of(UserFunction.of(value), true));
  }

  /** The middle value, or the mean of the two middle ones. */
  public static <T, N extends Number> Aggregate<T, Double> median(Fn<T, N> value) {
    return percentile(0.5, value);
  }

  /**
   * The exact percentile, interpolated between two values as by SQL's {@code percentile_cont}.
   *
   * @param fraction from 0 to 1
   */
  public static <T, N extends Number> Aggregate<T, Double> percentile(
      double fraction, Fn<T, N> value) {
    return new Aggregate<>(Percentile.continuous(UserFunction.of(value), fraction));
  }

  /**
   * The least value that this fraction of the values do not exceed, as SQL's {@code
   * percentile_disc}. It keeps their type, which may be a decimal, a date or a string.
   */
  public static <T, V extends Comparable<?>> Aggregate<T, V> discretePercentile(
      double fraction, Fn<T, V> value) {
    return new Aggregate<>(Percentile.discrete(UserFunction.of(value), fraction));
  }

  /**
   * All values in ascending order, with the missing ones last. A group's lists may take a quarter
   * of a task's heap.
   */
  public static <T, V> Aggregate<T, List<V>> collect(Fn<T, V> value) {
    return new Aggregate<>(Collect.all(UserFunction.of(value), SortKey.NONE));
  }

  /** All values in this order of their rows; those of a tie are in ascending order. */
  public static <T, V> Aggregate<T, List<V>> collect(Fn<T, V> value, Ordering<T> order) {
    return new Aggregate<>(Collect.all(UserFunction.of(value), order.key()));
  }

  /** The different values in ascending order; a missing one comes once, and last. */
  public static <T, V> Aggregate<T, List<V>> collectDistinct(Fn<T, V> value) {
    return new Aggregate<>(Collect.distinct(UserFunction.of(value)));
  }

  /** The aggregate of a column's values that are not missing; empty if all are. */
  public static <T, V, R> Aggregate<T, Optional<R>> ofPresent(
      Fn<T, Optional<V>> column, Aggregate<V, R> aggregate) {
    return new Aggregate<>(new Present(UserFunction.of(column), aggregate.aggregator));
  }

  /**
   * The aggregate, or empty if there is no row; a mean, a min, a max and a percentile fail on an
   * empty table.
   */
  public static <T, R> Aggregate<T, Optional<R>> ifAny(Aggregate<T, R> aggregate) {
    return new Aggregate<>(new Present(null, aggregate.aggregator));
  }

  /**
   * An aggregate of your own. Combining the states of two stretches of rows must give the state of
   * all those rows. Rounding breaks that rule, so a state with a {@code double} or {@code float}
   * gets all its rows after the shuffle, one by one.
   *
   * @param empty the state without rows, in a type that a row may have; each group gets a copy
   * @param combine takes the state of the earlier rows first
   */
  public static <T, S, R> Aggregate<T, R> custom(
      S empty, Fn2<S, T, S> accumulate, Fn2<S, S, S> combine, Fn<S, R> finish) {
    return new Aggregate<>(
        Fold.of(
            empty, UserFunction.of(accumulate), UserFunction.of(combine), UserFunction.of(finish)));
  }

  Aggregator aggregator() {
    return aggregator;
  }
}
