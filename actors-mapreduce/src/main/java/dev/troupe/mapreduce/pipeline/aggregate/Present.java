package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.operator.Columns;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.batch.ColumnValues;
import dev.troupe.mapreduce.task.batch.RowBatch;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Aggregates the values that are not missing, and has no result without any. */
public final class Present extends Aggregator {
  private static final long serialVersionUID = 1;

  private final UserFunction column;
  private final Aggregator inner;

  /** Without a column, which is null then, the rows themselves are the values. */
  public Present(UserFunction column, Aggregator inner) {
    this.column = column;
    this.inner = inner;
  }

  @Override
  RowType result() {
    return inner.result().optional();
  }

  private RowType values(RowType rows) {
    return column == null ? rows : column.result().element();
  }

  @Override
  void check(RowType rows) {
    inner.check(values(rows));
  }

  @Override
  boolean needsSortedValues() {
    return inner.needsSortedValues();
  }

  @Override
  boolean needsValuesInOrder() {
    return inner.needsValuesInOrder();
  }

  @Override
  States open(RowType rows, Scope scope) {
    return new IfAny(scope.cells(), inner.open(values(rows), scope));
  }

  private final class IfAny implements States {
    private final Cells cells;
    private final States states;
    private final int any;
    private final int[] present = new int[RowBatch.MAX_ROWS];

    IfAny(Cells cells, States states) {
      this.cells = cells;
      this.states = states;
      any = cells.addWords(1);
    }

    @Override
    public void add(int group, Object row) {
      Object value = row;
      if (column != null) {
        Function<Object, Object> code = column.as();
        value = ((Optional<?>) column.nonNull(code.apply(row))).orElse(null);
      }
      if (value != null) {
        cells.set(group, any, 1);
        states.add(group, value);
      }
    }

    @Override
    public boolean takesColumns(Predicate<UserFunction> isColumn) {
      return column == null
          ? states.takesColumns(isColumn)
          : isColumn.test(column) && states.takesColumns(UserFunction::isIdentity);
    }

    @Override
    public void addAll(int[] groups, Columns batch) {
      ColumnValues values = column == null ? null : batch.of(column);
      int count = 0;
      for (int i = 0; i < batch.count(); i++) {
        int row = batch.rows()[i];
        if (values == null || values.isPresent(row)) {
          cells.set(groups[row], any, 1);
          present[count++] = row;
        }
      }
      states.addAll(
          groups, values == null ? batch : new Columns(List.of(), same -> values, present, count));
    }

    @Override
    public void write(int group, Layout layout, ByteSink out) {
      out.put((int) cells.get(group, any));
      states.write(group, layout, out);
    }

    @Override
    public void merge(int group, Layout layout, ByteSource in) {
      cells.set(group, any, cells.get(group, any) | in.next());
      states.merge(group, layout, in);
    }

    @Override
    public Object result(int group) {
      return cells.get(group, any) == 1 ? Optional.of(states.result(group)) : Optional.empty();
    }

    @Override
    public Object resultSoFar(int group) {
      return cells.get(group, any) == 1 ? Optional.of(states.resultSoFar(group)) : Optional.empty();
    }

    @Override
    public void clear() {
      states.clear();
    }
  }
}
