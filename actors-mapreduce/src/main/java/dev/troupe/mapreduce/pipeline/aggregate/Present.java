package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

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
  Supplier<Accumulator> open(RowType rows, Scope scope) {
    Supplier<Accumulator> states = inner.open(values(rows), scope);
    return () -> new IfAny(states.get());
  }

  private final class IfAny implements Accumulator {
    private final Accumulator state;
    private boolean any;

    IfAny(Accumulator state) {
      this.state = state;
    }

    @Override
    public void add(Object row) {
      Object value = row;
      if (column != null) {
        Function<Object, Object> code = column.as();
        value = ((Optional<?>) column.nonNull(code.apply(row))).orElse(null);
      }
      if (value != null) {
        any = true;
        state.add(value);
      }
    }

    @Override
    public void write(ByteSink out) {
      out.put(any ? 1 : 0);
      state.write(out);
    }

    @Override
    public void merge(ByteSource in) {
      any |= in.next() == 1;
      state.merge(in);
    }

    @Override
    public Object result() {
      return any ? Optional.of(state.result()) : Optional.empty();
    }

    @Override
    public Object resultSoFar() {
      return any ? Optional.of(state.resultSoFar()) : Optional.empty();
    }
  }
}
