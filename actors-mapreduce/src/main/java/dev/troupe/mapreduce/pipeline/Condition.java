package dev.troupe.mapreduce.pipeline;

import dev.troupe.mapreduce.pipeline.operator.ValueSet;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A test of one column, for {@link Table#where}. Decimals are compared by value, so 1.5 is 1.50.
 */
@SuppressWarnings("UnusedTypeParameter") // It ties the condition to its column.
public final class Condition<V> {
  private final ValueSet values;

  private Condition(ValueSet values) {
    this.values = values;
  }

  /** Equal to the value. */
  public static <V extends Comparable<?>> Condition<V> is(V value) {
    return between(value, value);
  }

  /** Equal to one of the values. */
  public static <V extends Comparable<?>> Condition<V> oneOf(Collection<V> values) {
    return new Condition<>(ValueSet.of(values));
  }

  /** Equal to one of these values. */
  @SafeVarargs
  @SuppressWarnings("varargs") // The array is only read.
  public static <V extends Comparable<?>> Condition<V> oneOf(V... values) {
    return oneOf(List.of(values));
  }

  /** From the least value to the greatest, with both. */
  public static <V extends Comparable<?>> Condition<V> between(V least, V greatest) {
    return new Condition<>(new ValueSet.Range(bound(least), true, bound(greatest), true));
  }

  /** The value or more. */
  public static <V extends Comparable<?>> Condition<V> atLeast(V value) {
    return new Condition<>(new ValueSet.Range(bound(value), true, null, false));
  }

  /** More than the value. */
  public static <V extends Comparable<?>> Condition<V> above(V value) {
    return new Condition<>(new ValueSet.Range(bound(value), false, null, false));
  }

  /** The value or less. */
  public static <V extends Comparable<?>> Condition<V> atMost(V value) {
    return new Condition<>(new ValueSet.Range(null, false, bound(value), true));
  }

  /** Less than the value. */
  public static <V extends Comparable<?>> Condition<V> below(V value) {
    return new Condition<>(new ValueSet.Range(null, false, bound(value), false));
  }

  /** For a column that may be missing: it is there, and meets the condition. */
  public static <V> Condition<Optional<V>> present(Condition<V> condition) {
    return new Condition<>(condition.values);
  }

  private static Object bound(Object value) {
    return Objects.requireNonNull(value, "a condition's value is null");
  }

  ValueSet values() {
    return values;
  }
}
