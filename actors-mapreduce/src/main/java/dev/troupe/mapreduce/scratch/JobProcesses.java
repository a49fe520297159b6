package dev.troupe.mapreduce.scratch;

import java.util.Map;

/** The processes that run tasks, with the programs that they start. All methods may block. */
public interface JobProcesses {
  /** For tasks that run on threads. */
  JobProcesses NONE = new JobProcesses() {};

  /** The bytes of each job's temporary files, and of those that it has unlinked but keeps open. */
  default Map<String, Long> temporaryBytes() {
    return Map.of();
  }

  /** Whether any job has one. Must be cheap. */
  default boolean exist() {
    return false;
  }

  /** Suspends them all, or lets them go on. */
  default void suspend(boolean suspended) {}

  default void kill(String job) {}

  /** Kills them, and fails the job for good with this cause. */
  default void fail(String job, String cause) {}
}
