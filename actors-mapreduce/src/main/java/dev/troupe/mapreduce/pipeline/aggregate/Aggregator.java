package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.type.RowType;
import java.io.Serializable;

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

  /** Whether a group's values must reach it in an order, which may be that of the input. */
  boolean needsValuesInOrder() {
    return needsSortedValues();
  }

  /** Makes its states for the groups of one task. */
  abstract States open(RowType rows, Scope scope);
}
