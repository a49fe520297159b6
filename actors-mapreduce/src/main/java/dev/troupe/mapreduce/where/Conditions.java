package dev.troupe.mapreduce.where;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.filter.RowFilter;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.Conversion;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.task.table.Rows;
import dev.troupe.mapreduce.task.table.Scalars;
import dev.troupe.mapreduce.where.Comparison.Operator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Tests values by their columns' types. A column must have one of the values that {@code =} and
 * {@code is null} name, or else pass all its conditions. As in SQL, a missing value passes only
 * {@code is null}. A refusal is an {@link InvalidJobException}.
 */
public final class Conditions {

  /** The zone of an instant that a condition writes without one. */
  public static final String ZONE = "input.time-zone";

  /** More values would cost each task more than they let it skip. */
  private static final int MAX_FILTERED = 1_000;

  private static final Comparator<Object> ORDER =
      (first, second) ->
          first instanceof byte[] bytes
              ? Arrays.compareUnsigned(bytes, (byte[]) second)
              : RowFilter.compare(first, second);

  /** A column without a type is ordered as the first of these that its bound is. */
  private static final List<Kind> OF_BOUNDS =
      List.of(Kind.DECIMAL, Kind.DATE, Kind.DATE_TIME, Kind.INSTANT, Kind.TIME);

  private record Bound(Operator operator, Kind kind, Object value) {}

  private final Scalars scalars;
  private final List<OfColumn> all = new ArrayList<>();

  /**
   * Gives the values their types.
   *
   * @param columns those that the comparisons name
   * @param parameters may have the {@link #ZONE}
   */
  public Conditions(
      List<Comparison> comparisons, List<Column> columns, Map<String, String> parameters) {
    Map<String, String> zone = new HashMap<>(parameters);
    zone.keySet().retainAll(Set.of(ZONE));
    scalars = new Scalars(new Parameters(zone), Rows.Syntax.FOLDER);
    try {
      for (Column column : columns) {
        all.add(
            new OfColumn(
                column,
                comparisons.stream().filter(one -> one.column().equals(column.name())).toList()));
      }
    } catch (BadValue e) {
      throw new InvalidJobException(e.getMessage(), e);
    }
  }

  /** Takes a plain value, a folder's text or null for each of the columns, in their order. */
  public boolean test(List<?> values) {
    for (int i = 0; i < all.size(); i++) {
      try {
        if (!all.get(i).test(values.get(i))) {
          return false;
        }
      } catch (BadValue e) {
        throw new InvalidJobException(
            e.in(all.get(i).column.name()).getMessage()
                + ", so --where cannot compare it, and nothing was changed",
            e);
      }
    }
    return true;
  }

  /** The values that {@code =} gives a column. */
  public Set<Object> valuesOf(int column) {
    return all.get(column).values;
  }

  /** Lets a job skip the folders and row groups in which these columns rule out all rows. */
  public RowFilter filter(Predicate<String> columns) {
    return new RowFilter(
        all.stream()
            .filter(one -> columns.test(one.column.name()))
            .flatMap(one -> one.terms().stream())
            .toList());
  }

  /**
   * Refuses a value that a table's folders have only in another spelling, such as {@code 01} for
   * {@code 1}. A column that no file notes is compared as text, so its rows would be missed.
   */
  public static void checkSpellings(
      String table, String column, Set<String> there, Collection<String> texts) {
    Map<String, String> alike = new HashMap<>();
    there.forEach(text -> alike.put(FolderColumns.looseValue(text), text));
    for (String text : texts) {
      String other = alike.get(FolderColumns.looseValue(text));
      if (other != null && !there.contains(text)) {
        throw new InvalidJobException(
            "the folders of %s have %s=%s and not %s, and no file notes whether those are one value, so nothing was changed; write it as they do"
                .formatted(table, column, other, text));
      }
    }
  }

  /** The texts that are compared with a column by {@code =} and {@code !=}. */
  public static List<String> spelledOut(List<Comparison> comparisons, String column) {
    return comparisons.stream()
        .filter(
            one -> one.column().equals(column) && one.value() != null && !one.operator().orders())
        .map(Comparison::value)
        .toList();
  }

  private final class OfColumn {
    private final Column column;
    private final Kind kind;
    private final SortedSet<Object> values = new TreeSet<>(ORDER);
    private final List<Bound> bounds = new ArrayList<>();
    private final boolean alternatives;
    private boolean missing;

    OfColumn(Column column, List<Comparison> own) {
      this.column = column;
      kind = column.isUntyped() ? Kind.STRING : column.kind();
      alternatives = own.get(0).operator().isAlternative();
      for (Comparison one : own) {
        if (one.operator().isAlternative() != alternatives) {
          throw new InvalidJobException(
              "the conditions on %s name values and also a range, which could mean either or both; give only one kind"
                  .formatted(column.name()));
        }
        switch (one.operator()) {
          case EQUAL -> values.add(valueOf(one.value()));
          case MISSING -> missing = true;
          case PRESENT -> {} // as with every bound
          default -> bounds.add(boundOf(one));
        }
      }
    }

    private Object valueOf(String text) {
      Object value =
          column.isUntyped()
              ? text
              : new Conversion(scalars, Conversion.Aim.FOUND)
                  .field(text, column.with(column.name(), true));
      if (value == null) {
        throw new BadValue(
                "an empty text is no %s; '%s is null' finds missing values"
                    .formatted(column.typeName(), column.name()))
            .in(column.name());
      }
      return value;
    }

    /** As texts, the folders {@code month=9} would come after {@code month=10}. */
    private Bound boundOf(Comparison one) {
      for (Kind guess :
          column.isUntyped() && one.operator().orders() ? OF_BOUNDS : List.<Kind>of()) {
        try {
          return new Bound(one.operator(), guess, scalars.convert(one.value(), guess));
        } catch (BadValue otherType) {
          // The next one may fit.
        }
      }
      return new Bound(one.operator(), kind, valueOf(one.value()));
    }

    boolean test(Object value) {
      if (value == null) {
        return missing;
      } else if (alternatives) {
        return values.contains(scalars.convert(value, kind));
      }
      for (Bound bound : bounds) {
        int order = ORDER.compare(scalars.convert(value, bound.kind()), bound.value());
        boolean holds =
            switch (bound.operator()) {
              case LESS -> order < 0;
              case AT_MOST -> order <= 0;
              case GREATER -> order > 0;
              case AT_LEAST -> order >= 0;
              default -> order != 0;
            };
        if (!holds) {
          return false;
        }
      }
      return true;
    }

    /** A term never holds for a missing value. */
    List<RowFilter.Term> terms() {
      if (missing || kind == Kind.BYTES || values.size() > MAX_FILTERED) {
        return List.of();
      } else if (alternatives) {
        return List.of(
            new RowFilter.Term(
                column.name(),
                values.stream().map(one -> new RowFilter.Range(one, true, one, true)).toList()));
      }
      return bounds.stream()
          .filter(one -> one.operator().orders() && one.kind() == kind)
          .map(one -> new RowFilter.Term(column.name(), List.of(rangeOf(one))))
          .toList();
    }
  }

  private static RowFilter.Range rangeOf(Bound bound) {
    Operator operator = bound.operator();
    return operator == Operator.LESS || operator == Operator.AT_MOST
        ? new RowFilter.Range(null, false, bound.value(), operator == Operator.AT_MOST)
        : new RowFilter.Range(bound.value(), operator == Operator.AT_LEAST, null, false);
  }
}
