package dev.troupe.mapreduce.scratch;

import java.util.Set;
import java.util.function.Consumer;

/** Tells one incarnation of a worker about the space on its disk. No method blocks. */
public interface SpaceWatch {

  /** Starts a watch, which calls the listener on any thread. */
  @FunctionalInterface
  interface Starter {
    SpaceWatch start(Consumer<News> listener);
  }

  /** A change of the space. */
  sealed interface News {}

  /** Attempts may start. */
  record Enough() implements News {}

  /** No attempt may start until a job's files are deleted. */
  record Freeing() implements News {}

  /** No attempt may start, and nothing is left to delete. */
  record Full(String cause) implements News {}

  /** The job loses its files here, so no later result of its attempts can be trusted. */
  record Evicted(String job, String cause) implements News {}

  /** Names the jobs that the worker has now. */
  void watch(Set<String> jobs);

  default void close() {}
}
