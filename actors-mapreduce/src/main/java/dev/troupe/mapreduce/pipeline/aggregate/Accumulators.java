package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import java.util.function.Supplier;

/** States that are an {@link Accumulator} for each group, made when the group first needs it. */
final class Accumulators implements States {
  private static final int ACCUMULATOR_BYTES = 128;

  private final Scope scope;
  private final Supplier<Accumulator> empty;
  private final int place;

  Accumulators(Scope scope, Supplier<Accumulator> empty) {
    this.scope = scope;
    this.empty = empty;
    place = scope.cells().addObject();
  }

  private Accumulator of(int group) {
    Accumulator state = (Accumulator) scope.cells().object(group, place);
    if (state == null) {
      state = empty.get();
      scope.cells().setObject(group, place, state);
      scope.charge(ACCUMULATOR_BYTES);
    }
    return state;
  }

  @Override
  public void add(int group, Object row) {
    of(group).add(row);
  }

  @Override
  public void write(int group, Layout layout, ByteSink out) {
    of(group).write(out);
  }

  @Override
  public void merge(int group, Layout layout, ByteSource in) {
    of(group).merge(in);
  }

  @Override
  public Object result(int group) {
    return of(group).result();
  }

  @Override
  public Object resultSoFar(int group) {
    return of(group).resultSoFar();
  }
}
