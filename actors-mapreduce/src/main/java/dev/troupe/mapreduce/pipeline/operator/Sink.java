package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.task.batch.KeySieve;
import java.util.Optional;
import java.util.function.Consumer;

/** Takes a task's rows, and may hold some back until they end. */
public interface Sink extends Consumer<Object> {

  /** Passes on whatever is held back. */
  default void finish() {}

  /** Drops only rows that this would drop. */
  default Optional<KeySieve> sieve() {
    return Optional.empty();
  }
}
