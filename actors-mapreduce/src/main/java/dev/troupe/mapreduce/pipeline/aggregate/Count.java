package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import java.util.function.Supplier;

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
  Supplier<Accumulator> open(RowType rows, Scope scope) {
    return Counter::new;
  }

  private static final class Counter implements Accumulator {
    private long count;

    @Override
    public void add(Object row) {
      count++;
    }

    @Override
    public void write(ByteSink out) {
      out.putLong(count);
    }

    @Override
    public void merge(ByteSource in) {
      count += in.nextLong();
    }

    @Override
    public Object result() {
      return count;
    }
  }
}
