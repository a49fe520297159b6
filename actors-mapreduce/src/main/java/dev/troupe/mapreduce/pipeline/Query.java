package dev.troupe.mapreduce.pipeline;

import dev.troupe.mapreduce.api.OutputKind;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A {@link Pipeline} that inherits the aggregates, conditions, orderings and kinds of output, so
 * that its source needs no static import. {@code Pipeline} cannot have them itself: they would hide
 * what a pipeline imports under the same names, such as {@code Math.max}.
 */
public abstract class Query implements Pipeline {
  /** See {@link OutputKind#PARQUET}. */
  protected static final OutputKind PARQUET = OutputKind.PARQUET;

  /** See {@link OutputKind#DELTA}. */
  protected static final OutputKind DELTA = OutputKind.DELTA;

  /** See {@link OutputKind#CSV}. */
  protected static final OutputKind CSV = OutputKind.CSV;

  /** See {@link OutputKind#JSON_LINES}. */
  protected static final OutputKind JSON_LINES = OutputKind.JSON_LINES;

  /** See {@link OutputKind#TEXT}. */
  protected static final OutputKind TEXT = OutputKind.TEXT;

  /** For a subclass. */
  protected Query() {}

  /** See {@link Aggregate#count}. */
  protected static <T> Aggregate<T, Long> count() {
    return Aggregate.count();
  }

  /** See {@link Aggregate#countDistinct}. */
  protected static <T, V> Aggregate<T, Long> countDistinct(Fn<T, V> value) {
    return Aggregate.countDistinct(value);
  }

  /** See {@link Aggregate#sum}. */
  protected static <T, N extends Number> Aggregate<T, N> sum(Fn<T, N> value) {
    return Aggregate.sum(value);
  }

  /** See {@link Aggregate#mean}. */
  protected static <T, N extends Number> Aggregate<T, Double> mean(Fn<T, N> value) {
    return Aggregate.mean(value);
  }

  /** See {@link Aggregate#min}. */
  protected static <T, V extends Comparable<?>> Aggregate<T, V> min(Fn<T, V> value) {
    return Aggregate.min(value);
  }

  /** See {@link Aggregate#max}. */
  protected static <T, V extends Comparable<?>> Aggregate<T, V> max(Fn<T, V> value) {
    return Aggregate.max(value);
  }

  /** See {@link Aggregate#median}. */
  protected static <T, N extends Number> Aggregate<T, Double> median(Fn<T, N> value) {
    return Aggregate.median(value);
  }

  /** See {@link Aggregate#percentile}. */
  protected static <T, N extends Number> Aggregate<T, Double> percentile(
      double fraction, Fn<T, N> value) {
    return Aggregate.percentile(fraction, value);
  }

  /** See {@link Aggregate#discretePercentile}. */
  protected static <T, V extends Comparable<?>> Aggregate<T, V> discretePercentile(
      double fraction, Fn<T, V> value) {
    return Aggregate.discretePercentile(fraction, value);
  }

  /** See {@link Aggregate#collect(Fn)}. */
  protected static <T, V> Aggregate<T, List<V>> collect(Fn<T, V> value) {
    return Aggregate.collect(value);
  }

  /** See {@link Aggregate#collect(Fn, Ordering)}. */
  protected static <T, V> Aggregate<T, List<V>> collect(Fn<T, V> value, Ordering<T> order) {
    return Aggregate.collect(value, order);
  }

  /** See {@link Aggregate#collectDistinct}. */
  protected static <T, V> Aggregate<T, List<V>> collectDistinct(Fn<T, V> value) {
    return Aggregate.collectDistinct(value);
  }

  /** See {@link Aggregate#ofPresent}. */
  protected static <T, V, R> Aggregate<T, Optional<R>> ofPresent(
      Fn<T, Optional<V>> column, Aggregate<V, R> aggregate) {
    return Aggregate.ofPresent(column, aggregate);
  }

  /** See {@link Aggregate#ifAny}. */
  protected static <T, R> Aggregate<T, Optional<R>> ifAny(Aggregate<T, R> aggregate) {
    return Aggregate.ifAny(aggregate);
  }

  /** See {@link Aggregate#custom}. */
  protected static <T, S, R> Aggregate<T, R> custom(
      S empty, Fn2<S, T, S> accumulate, Fn2<S, S, S> combine, Fn<S, R> finish) {
    return Aggregate.custom(empty, accumulate, combine, finish);
  }

  /** See {@link Condition#is}. */
  protected static <V extends Comparable<?>> Condition<V> is(V value) {
    return Condition.is(value);
  }

  /** See {@link Condition#oneOf(Collection)}. */
  protected static <V extends Comparable<?>> Condition<V> oneOf(Collection<V> values) {
    return Condition.oneOf(values);
  }

  /** See {@link Condition#oneOf(Comparable[])}. */
  @SafeVarargs
  @SuppressWarnings("varargs") // The array is only read.
  protected static <V extends Comparable<?>> Condition<V> oneOf(V... values) {
    return Condition.oneOf(values);
  }

  /** See {@link Condition#between}. */
  protected static <V extends Comparable<?>> Condition<V> between(V least, V greatest) {
    return Condition.between(least, greatest);
  }

  /** See {@link Condition#atLeast}. */
  protected static <V extends Comparable<?>> Condition<V> atLeast(V value) {
    return Condition.atLeast(value);
  }

  /** See {@link Condition#above}. */
  protected static <V extends Comparable<?>> Condition<V> above(V value) {
    return Condition.above(value);
  }

  /** See {@link Condition#atMost}. */
  protected static <V extends Comparable<?>> Condition<V> atMost(V value) {
    return Condition.atMost(value);
  }

  /** See {@link Condition#below}. */
  protected static <V extends Comparable<?>> Condition<V> below(V value) {
    return Condition.below(value);
  }

  /** See {@link Condition#present}. */
  protected static <V> Condition<Optional<V>> present(Condition<V> condition) {
    return Condition.present(condition);
  }

  /** See {@link Ordering#ascending}. */
  protected static <T, V> Ordering<T> ascending(Fn<T, V> value) {
    return Ordering.ascending(value);
  }

  /** See {@link Ordering#descending}. */
  protected static <T, V> Ordering<T> descending(Fn<T, V> value) {
    return Ordering.descending(value);
  }

  /** See {@link Output#all}. */
  protected static Output outputs(Map<String, Output> outputs) {
    return Output.all(outputs);
  }
}
