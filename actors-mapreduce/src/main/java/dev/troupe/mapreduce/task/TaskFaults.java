package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.pipeline.run.StageClasses;
import dev.troupe.mapreduce.pipeline.type.Site;
import java.util.Optional;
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
      return task.call();
    } catch (FaultException e) {
      Fault fault = e.fault();
      throw new TaskFailure(fault.kind() == Fault.Kind.BAD_JOB ? badJob(job, e) : fault, e);
    } catch (InvalidJobException e) {
      throw new TaskFailure(badJob(job, e), e);
    } catch (UserCodeException e) {
      throw userCode(who, isStage, status, e.getCause());
    } catch (Exception | StackOverflowError | LinkageError | AssertionError e) {
      throw userCode(who, isStage, status, e);
    }
  }

  /** Begins with the line of a pipeline's step, unless it names a line itself. */
  private static Fault badJob(JobSpec job, RuntimeException e) {
    Fault own =
        e instanceof FaultException known
            ? known.fault()
            : Fault.of(Fault.Kind.BAD_JOB, e.getMessage());
    return Site.blamedFor(e)
        .or(() -> e instanceof FaultException ? StageClasses.siteOfOutput(job) : Optional.empty())
        .filter(site -> !String.valueOf(own.text()).matches("(?s)\\S+:\\d+: .*"))
        .map(site -> Fault.of(Fault.Kind.BAD_JOB, site + ": " + own.text()))
        .orElse(own);
  }

  private static TaskFailure userCode(
      String who, boolean isStage, TaskStatus status, Throwable thrown) {
    long record = status.record();
    String where = record < 0 ? who + " fails" : who + " fails on record " + record;
    return new TaskFailure(
        isStage
            ? UserTrace.ofPipeline(thrown, where, record)
            : UserTrace.fault(thrown, where, record),
        thrown);
  }
}
