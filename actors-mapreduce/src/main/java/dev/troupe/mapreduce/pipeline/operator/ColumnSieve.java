package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.batch.ColumnValues;
import dev.troupe.mapreduce.task.batch.ComponentColumn;
import dev.troupe.mapreduce.task.batch.RowBatch;
import dev.troupe.mapreduce.task.batch.Sieve;
import dev.troupe.mapreduce.task.filter.PlainComponents;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Runs a flow's first declared filters on a batch's columns, and its sink too if that needs no
 * records. It explains no failure: the rows then become records, and fail with their place.
 */
public final class ColumnSieve implements Sieve {
  /** Filters alone must drop a quarter of so many first rows, or they only add work. */
  private static final int TRIAL_ROWS = 1 << 16;

  private final List<String> names;
  private final List<Where> filters;

  /** Null if the rows that pass become records. */
  private final Sink sink;

  private final ColumnValues[] values;
  private final int[] chosen = new int[RowBatch.MAX_ROWS];
  private RuntimeException failure;
  private long seen;
  private long dropped;

  private ColumnSieve(List<String> names, List<Where> filters, Sink sink) {
    this.names = names;
    this.filters = filters;
    this.sink = sink;
    values = names.stream().map(name -> new ColumnValues()).toArray(ColumnValues[]::new);
  }

  /** Empty if nothing can be done without records, or if making them runs code of the user. */
  public static Optional<ColumnSieve> of(Class<?> record, List<Step> steps, Sink end) {
    if (!record.isRecord()) {
      return Optional.empty();
    }
    List<String> names =
        Stream.of(record.getRecordComponents()).map(RecordComponent::getName).toList();
    Predicate<UserFunction> isColumn =
        function -> function.component() != null && names.contains(function.component());
    List<Where> filters =
        steps.stream()
            .takeWhile(step -> step instanceof Where where && isColumn.test(where.column()))
            .map(Where.class::cast)
            .toList();
    Sink sink = filters.size() == steps.size() && end.takesColumns(isColumn) ? end : null;
    return (sink != null || !filters.isEmpty()) && PlainComponents.onlyHolds(record)
        ? Optional.of(new ColumnSieve(names, filters, sink))
        : Optional.empty();
  }

  /** The last row always stays, so that the task's progress is seen. */
  @Override
  public int retain(List<ComponentColumn> components, int[] rows, int count) {
    boolean pays = sink != null || seen < TRIAL_ROWS || dropped > seen / 4;
    if (count < 2 || failure != null || !pays || !load(components, rows, count - 1)) {
      return count;
    }
    int passed = count - 1;
    for (int row = 0; row < passed; row++) {
      chosen[row] = row;
    }
    try {
      for (Where filter : filters) {
        passed = filter.retain(valuesOf(filter.column()), chosen, passed);
      }
      if (sink != null) {
        sink.acceptAll(new Columns(Arrays.asList(values), this::valuesOf, chosen, passed));
        passed = 0;
      }
    } catch (RuntimeException e) {
      failure = e;
      return count;
    }
    for (int i = 0; i < passed; i++) {
      rows[i] = rows[chosen[i]];
    }
    rows[passed] = rows[count - 1];
    seen += count;
    dropped += count - 1 - passed;
    return passed + 1;
  }

  private boolean load(List<ComponentColumn> components, int[] rows, int count) {
    try {
      for (int i = 0; i < values.length; i++) {
        if (!values[i].load(components.get(i), rows, count)) {
          return false;
        }
      }
      return true;
    } catch (RuntimeException reportedWithItsRow) {
      return false;
    }
  }

  private ColumnValues valuesOf(UserFunction column) {
    return values[names.indexOf(column.component())];
  }

  /** Throws a failure that no record has repeated, since the sink has seen some rows twice. */
  public void finish() {
    if (failure != null) {
      throw failure;
    }
  }

  @Override
  public long dropped() {
    return dropped;
  }
}
