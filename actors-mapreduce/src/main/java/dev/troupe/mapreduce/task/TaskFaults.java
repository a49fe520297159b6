package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.pipeline.run.StageClasses;
import java.util.concurrent.Callable;

/** Tells the faults of user code from those of the engine, of its input and of the job. */
final class TaskFaults {

  private TaskFaults() {}

  /** Runs a task; whatever goes wrong comes out as a {@link TaskFailure}. */
  static <T> T guard(JobSpec job, String name, TaskStatus status, Callable<T> task)
      throws TaskFailure {
    boolean isStage = PipelineStage.is(job);
    String who = isStage ? "the pipeline" : name;
    // Behind its inputs a pipeline's records are whole blocks or groups, which must not be skipped.
    status.hideRecords(isStage && !StageClasses.readsSource(job));
    try {
      return FormerRules.during(job, task);
    } catch (FaultException e) {
      throw new TaskFailure(e.fault(), e);
    } catch (InvalidJobException e) {
      throw new TaskFailure(Fault.of(Fault.Kind.BAD_JOB, e.getMessage()), e);
    } catch (UserCodeException e) {
      throw userCode(who, status, e.getCause());
    } catch (Exception | StackOverflowError | LinkageError | AssertionError e) {
      throw userCode(who, status, e);
    }
  }

  private static TaskFailure userCode(String who, TaskStatus status, Throwable thrown) {
    long record = status.record();
    String where = record < 0 ? who + " fails" : who + " fails on record " + record;
    return new TaskFailure(UserTrace.fault(thrown, where, record), thrown);
  }
}
