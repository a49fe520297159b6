package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.EngineSettings;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.mapreduce.task.ReduceTask;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What a child JVM is told. An order without any of the first three has it unload its job.
 *
 * @param map a map task to run
 * @param reduce a reduce task to run
 * @param giveUp says instead that the task that runs has taken too long, and how
 * @param classPathJobs whether a job without a jar sees the JVM's whole class path
 */
record ChildOrder(
    Optional<MapTask> map,
    Optional<ReduceTask> reduce,
    Optional<String> giveUp,
    EngineSettings settings,
    boolean classPathJobs) {

  static ChildOrder toUnload(EngineSettings settings) {
    return new ChildOrder(Optional.empty(), Optional.empty(), Optional.empty(), settings, false);
  }

  boolean isUnload() {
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

  /** The id of the job or pipeline whose tasks share a class loader. */
  String owner() {
    return pipeline()
        .orElseGet(() -> map.map(MapTask::id).orElseGet(() -> reduce.orElseThrow().id()).job());
  }

  /** Whether the task can load no class of a user, and no objects of a user's plan. */
  boolean isBuiltIn() {
    return jar().isEmpty() && !classPathJobs && !PipelineStage.is(job());
  }

  /** The order to end this task. */
  ChildOrder toGiveUp(String why) {
    return new ChildOrder(
        Optional.empty(), Optional.empty(), Optional.of(why), settings, classPathJobs);
  }

  ChildOrder with(MapTask task) {
    return new ChildOrder(Optional.of(task), reduce, giveUp, settings, classPathJobs);
  }

  ChildOrder with(ReduceTask task) {
    return new ChildOrder(map, Optional.of(task), giveUp, settings, classPathJobs);
  }
}
