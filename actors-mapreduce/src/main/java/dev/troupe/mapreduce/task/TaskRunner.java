package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.scratch.JobProcesses;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.annotation.InternalApi;

/**
 * Runs tasks whose input is on the local disk. No method but {@link #close} blocks. A stage fails
 * with a {@link TaskFailure}, never with anything else; stages complete, and progress is told, on
 * threads of the runner.
 */
@InternalApi
public interface TaskRunner extends AutoCloseable {

  /** Runs a map task; its output is complete and closed when the stage completes. */
  CompletionStage<MapResult> map(MapTask task, Consumer<TaskProgress> progress);

  /** Runs a reduce task; its output is complete and closed when the stage completes. */
  CompletionStage<ReduceResult> reduce(ReduceTask task, Consumer<TaskProgress> progress);

  /**
   * Ends an attempt: its stage fails with {@link Fault.Kind#STOPPED}, unless it is done already.
   * What it had on the disk may be deleted when its stage has completed.
   */
  void stop(AttemptId attempt);

  /**
   * Whether it hands its tasks to {@link MapRun} and {@link ReduceRun} as they are. Those can read
   * a replica's file, and hand their output over through a ring.
   */
  default boolean allowsShortCircuit() {
    return false;
  }

  /** Whether it runs tasks in child JVMs, and has none now. */
  default boolean isCold() {
    return false;
  }

  /** Why it cannot run the tasks of users' jobs; empty if it can. */
  default String whyNoSandbox() {
    return "its runner has no sandbox";
  }

  /** The processes in which its tasks run now. */
  default JobProcesses processes() {
    return JobProcesses.NONE;
  }

  /**
   * The job, or the pipeline of this id, has ended on this worker: what is kept for its next task
   * is given back.
   */
  default void endJob(String job) {}

  /** Ends all attempts and child JVMs. */
  @Override
  void close();
}
