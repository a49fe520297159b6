package dev.troupe.mapreduce.pipeline;

import dev.troupe.mapreduce.pipeline.aggregate.Aggregator;
import dev.troupe.mapreduce.pipeline.aggregate.Count;
import dev.troupe.mapreduce.pipeline.aggregate.DistinctCount;
import dev.troupe.mapreduce.pipeline.aggregate.Extreme;
import dev.troupe.mapreduce.pipeline.aggregate.Fold;
import dev.troupe.mapreduce.pipeline.aggregate.Present;
import dev.troupe.mapreduce.pipeline.aggregate.Total;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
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

  /** The aggregate of a column's values that are not missing; empty if all are. */
  public static <T, V, R> Aggregate<T, Optional<R>> ofPresent(
      Fn<T, Optional<V>> column, Aggregate<V, R> aggregate) {
    return new Aggregate<>(new Present(UserFunction.of(column), aggregate.aggregator));
  }

  /** The aggregate, or empty if there is no row; a mean, a min and a max fail on an empty table. */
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
