package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.task.filter.RowFilter;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;

/** The values that a declared filter lets through. */
public sealed interface ValueSet extends Serializable {

  /** The set of just these values, which is ready once {@link #map} has given them one type. */
  static ValueSet of(Collection<?> values) {
    return new Listed(List.copyOf(values));
  }

  /** The set with each of its values, or of its ends, converted. */
  ValueSet map(UnaryOperator<Object> convert);

  /** Whether it has the value. */
  boolean contains(Object value);

  /** Ranges in which all its values lie. */
  List<RowFilter.Range> ranges();

  /** The values between two ends, of which an open one is null. */
  record Range(Object least, boolean withLeast, Object greatest, boolean withGreatest)
      implements ValueSet {
    @Override
    public ValueSet map(UnaryOperator<Object> convert) {
      return new Range(
          least == null ? null : convert.apply(least),
          withLeast,
          greatest == null ? null : convert.apply(greatest),
          withGreatest);
    }

    @Override
    public boolean contains(Object value) {
      return (least == null || RowFilter.compare(value, least) >= (withLeast ? 0 : 1))
          && (greatest == null || RowFilter.compare(value, greatest) <= (withGreatest ? 0 : -1));
    }

    @Override
    public List<RowFilter.Range> ranges() {
      return List.of(new RowFilter.Range(least, withLeast, greatest, withGreatest));
    }
  }

  /** Single values, sorted. */
  record Listed(List<Object> values) implements ValueSet {
    /** Each task is told the ranges, so neighbours share one where there are more values. */
    private static final int MAX_RANGES = 100;

    @Override
    public ValueSet map(UnaryOperator<Object> convert) {
      return new Listed(values.stream().map(convert).sorted(RowFilter::compare).toList());
    }

    @Override
    public boolean contains(Object value) {
      return Collections.binarySearch(values, value, RowFilter::compare) >= 0;
    }

    @Override
    public List<RowFilter.Range> ranges() {
      int each = (values.size() + MAX_RANGES - 1) / MAX_RANGES;
      List<RowFilter.Range> ranges = new ArrayList<>();
      for (int from = 0; from < values.size(); from += each) {
        int last = Math.min(values.size(), from + each) - 1;
        ranges.add(new RowFilter.Range(values.get(from), true, values.get(last), true));
      }
      return ranges;
    }
  }
}
