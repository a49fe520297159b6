package dev.troupe.mapreduce.task.join;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Join;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.task.join.JoinTypes.RightRow;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Calls the user's {@link Join} with each key's rows of both tables. */
public final class JoinReducer<O> implements Reducer<Object, Object, O, Nothing> {
  private final Join<Object, Object, O> join;
  private Join.Output<O> out;

  public JoinReducer(Join<Object, Object, O> join) {
    this.join = join;
  }

  @Override
  public void begin(Context<O, Nothing> context) {
    out = new Output<>(context);
  }

  @Override
  public void reduce(Object hasKey, Iterable<Object> values, Context<O, Nothing> context)
      throws Exception {
    if ((Boolean) hasKey) {
      joinAll(values.iterator());
    } else {
      for (Object row : values) {
        joinAll(List.of(row).iterator());
      }
    }
  }

  private void joinAll(Iterator<Object> rows) throws Exception {
    List<Object> right = new ArrayList<>(1);
    Object row = rows.next();
    while (row instanceof RightRow own) {
      right.add(own.row());
      row = rows.hasNext() ? rows.next() : null;
    }
    join.join(new LeftRows(row, rows)::once, right, out);
  }

  /** The left rows, of which the first is read already. */
  private static final class LeftRows implements Iterator<Object> {
    private final Iterator<Object> rest;
    private Object first;
    private boolean taken;

    LeftRows(Object first, Iterator<Object> rest) {
      this.first = first;
      this.rest = rest;
    }

    Iterator<Object> once() {
      if (taken) {
        throw new IllegalStateException(
            "a join can go through its left rows only once; make that the outer loop");
      }
      taken = true;
      return this;
    }

    @Override
    public boolean hasNext() {
      return first != null || rest.hasNext();
    }

    @Override
    public Object next() {
      Object row = first == null ? rest.next() : first;
      first = null;
      return row;
    }
  }

  private record Output<O>(Context<O, Nothing> context) implements Join.Output<O> {
    @Override
    public void emit(O row) {
      context.emit(row, Nothing.NOTHING);
    }

    @Override
    public void emit(O row, Nothing nothing) {
      emit(row);
    }

    @Override
    public void count(String counter, long amount) {
      context.count(counter, amount);
    }

    @Override
    public Parameters parameters() {
      return context.parameters();
    }

    @Override
    public String file() {
      return context.file();
    }

    @Override
    public void alive() {
      context.alive();
    }
  }
}
