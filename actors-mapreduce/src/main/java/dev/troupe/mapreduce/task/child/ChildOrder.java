package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.EngineSettings;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.mapreduce.task.ReduceTask;
import dev.troupe.mapreduce.task.input.TableInput;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What a child JVM is told. An order without any of the first three asks for a {@link JitTraining}.
 *
 * @param map a map task to run
 * @param reduce a reduce task to run
 * @param giveUp says instead that the task that runs has taken too long, and how
 * @param classPathJobs whether a job without a jar sees the JVM's whole class path
 * @param work the kind of job that runs, or is to be trained
 */
record ChildOrder(
    Optional<MapTask> map,
    Optional<ReduceTask> reduce,
    Optional<String> giveUp,
    EngineSettings settings,
    boolean classPathJobs,
    Work work) {

  /** Each kind has its own training run. */
  enum Work {
    TEXT,
    TABLES,
    PIPELINE;

    static Work of(JobSpec job) {
      if (PipelineStage.is(job)) {
        return PIPELINE;
      }
      return TableInput.readsOrWritesTable(job) ? TABLES : TEXT;
    }
  }

  static ChildOrder toTrain(EngineSettings settings, Work work) {
    return new ChildOrder(
        Optional.empty(), Optional.empty(), Optional.empty(), settings, false, work);
  }

  boolean isTraining() {
    return map.isEmpty() && reduce.isEmpty() && giveUp.isEmpty();
  }

  Optional<Path> jar() {
    return map.flatMap(MapTask::jar).or(() -> reduce.flatMap(ReduceTask::jar));
  }

  private JobSpec job() {
    return map.map(MapTask::job).orElseGet(() -> reduce.orElseThrow().job());
  }

  /** The id of the pipeline that the task belongs to. */
  Optional<String> pipeline() {
    return PipelineStage.pipelineOf(job());
  }

  /** Whether the task can load no class of a user, and no objects of a user's plan. */
  boolean isBuiltIn() {
    return jar().isEmpty() && !classPathJobs && !PipelineStage.is(job());
  }

  /** The order to end this task. */
  ChildOrder toGiveUp(String why) {
    return new ChildOrder(
        Optional.empty(), Optional.empty(), Optional.of(why), settings, classPathJobs, work);
  }

  ChildOrder with(MapTask task) {
    return new ChildOrder(Optional.of(task), reduce, giveUp, settings, classPathJobs, work);
  }

  ChildOrder with(ReduceTask task) {
    return new ChildOrder(map, Optional.of(task), giveUp, settings, classPathJobs, work);
  }
}
