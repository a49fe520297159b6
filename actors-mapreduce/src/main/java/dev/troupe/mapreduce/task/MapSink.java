package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.task.sort.Run;

/** Where the pairs of a mapper go. */
interface MapSink extends AutoCloseable {

  void emit(Object key, Object value);

  /** Fails if pairs were lost while the mapper ran: it may have caught the exception. */
  void check();

  /** Completes the task's output, and counts it. */
  Run finish();

  /** Gives back what an attempt that has failed still holds. */
  @Override
  default void close() {}
}
