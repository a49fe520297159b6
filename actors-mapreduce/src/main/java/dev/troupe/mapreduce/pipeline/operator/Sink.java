package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.batch.Sieve;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Takes a task's rows, and may hold some back until they end. */
public interface Sink extends Consumer<Object> {

  /** Passes on whatever is held back. */
  default void finish() {}

  /** Drops only rows that this would drop. */
  default Optional<Sieve> sieve() {
    return Optional.empty();
  }

  /** Whether it can do without records, if these functions are columns. */
  default boolean takesColumns(Predicate<UserFunction> isColumn) {
    return false;
  }

  /** Takes rows, if it {@link #takesColumns}. */
  default void acceptAll(Columns batch) {
    throw new IllegalStateException(getClass().getName() + " needs records");
  }
}
