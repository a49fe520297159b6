package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.operator.Columns;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import java.util.function.Predicate;

/** Counts rows. */
public final class Count extends Aggregator {
  private static final long serialVersionUID = 1;

  /** Counts all rows. */
  public Count() {}

  @Override
  RowType result() {
    return RowType.of(Long.class);
  }

  @Override
  States open(RowType rows, Scope scope) {
    return new Counts(scope.cells());
  }

  /** Also counts for other aggregates. */
  static final class Counts implements States {
    private final Cells cells;
    private final int word;

    Counts(Cells cells) {
      this.cells = cells;
      word = cells.addWords(1);
    }

    long of(int group) {
      return cells.get(group, word);
    }

    @Override
    public void add(int group, Object row) {
      cells.add(group, word, 1);
    }

    @Override
    public boolean takesColumns(Predicate<UserFunction> isColumn) {
      return true;
    }

    @Override
    public void addAll(int[] groups, Columns batch) {
      int[] rows = batch.rows();
      for (int i = 0; i < batch.count(); i++) {
        cells.add(groups[rows[i]], word, 1);
      }
    }

    @Override
    public void write(int group, Layout layout, ByteSink out) {
      layout.put(of(group), out);
    }

    @Override
    public void merge(int group, Layout layout, ByteSource in) {
      cells.add(group, word, layout.next(in));
    }

    @Override
    public Object result(int group) {
      return of(group);
    }
  }
}
