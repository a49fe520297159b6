package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.type.RowType;
import java.io.Serializable;
import java.util.function.Supplier;

/** An aggregate as the plan holds it. */
public abstract class Aggregator implements Serializable {
  private static final long serialVersionUID = 1;

  Aggregator() {}

  abstract RowType result();

  /** Throws the user's mistake if it cannot aggregate such rows. */
  void check(RowType rows) {}

  /** Whether its result needs the shuffle to sort a group's values. */
  boolean needsSortedValues() {
    return false;
  }

  /** Makes an accumulator for each group of one task. */
  abstract Supplier<Accumulator> open(RowType rows, Scope scope);
}
