package dev.troupe.mapreduce.task.filter;

import dev.troupe.mapreduce.api.JobSpec;
import java.util.List;
import java.util.Map;

/**
 * Conditions on a table's columns, all of which must hold. They only allow the engine to skip rows
 * that cannot match, so the mapper still tests each row that it gets.
 */
public record RowFilter(List<Term> terms) {

  public static final String PARAMETER = "job.input.where";

  /** Lets every row pass. */
  public static final RowFilter NONE = new RowFilter(List.of());

  public RowFilter {
    terms = List.copyOf(terms);
  }

  /**
   * Holds if the column's value is present and lies in one of the ranges.
   *
   * @param column as {@code RecordColumns} names it
   */
  public record Term(String column, List<Range> ranges) {
    public Term {
      ranges = List.copyOf(ranges);
    }

    /** Whether the value matches; null is a missing one. */
    public boolean holds(Object value) {
      return value != null && mayHold(value, value);
    }

    /** Whether a value between these two, which are among them, may match. Null is an open end. */
    public boolean mayHold(Object least, Object greatest) {
      for (Range range : ranges) {
        if (isBefore(range.least(), greatest, range.withLeast())
            && isBefore(least, range.greatest(), range.withGreatest())) {
          return true;
        }
      }
      return false;
    }

    private static boolean isBefore(Object first, Object second, boolean orEqual) {
      return first == null || second == null || compare(first, second) < (orEqual ? 1 : 0);
    }
  }

  /** The values between two ends, which have the class of the component. Null is an open end. */
  public record Range(Object least, boolean withLeast, Object greatest, boolean withGreatest) {}

  /** The filter of a job with one mapper; {@link #NONE} if it declares none. */
  public static RowFilter of(JobSpec job) {
    return of(job.parameters());
  }

  public static RowFilter of(Map<String, String> parameters) {
    String text = parameters.getOrDefault(PARAMETER, "");
    return text.isEmpty() ? NONE : FilterText.parse(text);
  }

  /** The value of {@link #PARAMETER}. */
  public String toParameter() {
    return FilterText.of(this);
  }

  /**
   * Whether a filter on this component may be applied to stored values. A constructor or accessor
   * that changes the value would make skipping wrong.
   */
  public static boolean canDeclare(Class<?> record, String component) {
    return PlainComponents.isPlain(record, component);
  }

  /**
   * Orders two values of one class. Strings compare by code points, -0.0 equals 0.0, and NaN is the
   * greatest.
   */
  @SuppressWarnings("unchecked")
  public static int compare(Object first, Object second) {
    if (first instanceof String text) {
      return byCodePoints(text, (String) second);
    } else if (first instanceof Double || first instanceof Float) {
      return Double.compare(
          ((Number) first).doubleValue() + 0.0, ((Number) second).doubleValue() + 0.0);
    }
    return ((Comparable<Object>) first).compareTo(second);
  }

  private static int byCodePoints(String first, String second) {
    int at = 0;
    while (at < first.length() && at < second.length()) {
      int point = first.codePointAt(at);
      if (point != second.codePointAt(at)) {
        return Integer.compare(point, second.codePointAt(at));
      }
      at += Character.charCount(point);
    }
    return Integer.compare(first.length(), second.length());
  }
}
