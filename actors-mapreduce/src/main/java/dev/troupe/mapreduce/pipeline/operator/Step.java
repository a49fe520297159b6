package dev.troupe.mapreduce.pipeline.operator;

import java.io.Serializable;
import java.util.function.Consumer;

/** Makes rows of each row by itself, so it is fused into the task that has the row. */
public interface Step extends Serializable {

  /** Takes rows, and passes its results on. */
  Consumer<Object> before(Consumer<Object> next, Task task);

  /** A line for {@code --explain}. */
  String describe();
}
