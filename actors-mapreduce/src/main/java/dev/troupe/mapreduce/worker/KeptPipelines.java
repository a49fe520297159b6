package dev.troupe.mapreduce.worker;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Order;
import dev.troupe.mapreduce.protocol.MapReduceMessage.ReportSeen;
import dev.troupe.mapreduce.protocol.MapReduceMessage.RunMap;
import dev.troupe.mapreduce.protocol.MapReduceMessage.RunReduce;
import dev.troupe.mapreduce.task.PipelineStage;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Keeps the jars and JVMs of pipelines on a worker from one stage to the next. */
final class KeptPipelines {

  /**
   * A pipeline that has run a task here.
   *
   * @param folder has its jars, beside the folders of jobs
   * @param stages those of its jobs that have not ended here
   */
  private record Kept(String folder, Set<String> stages) {}

  private final WorkerSetup setup;
  private final JobJars jars;
  private final Consumer<String> dropFolder;
  private final Map<String, Kept> byId = new TreeMap<>();

  KeptPipelines(WorkerSetup setup, JobJars jars, Consumer<String> dropFolder) {
    this.setup = setup;
    this.jars = jars;
    this.dropFolder = dropFolder;
  }

  /** Comes before the attempt of this {@link RunMap} or {@link RunReduce} asks for its jars. */
  void begin(Order order) {
    JobSpec spec = order instanceof RunMap map ? map.spec() : ((RunReduce) order).spec();
    PipelineStage.pipelineOf(spec)
        .map(id -> byId.computeIfAbsent(id, this::keep))
        .ifPresent(
            kept -> {
              kept.stages().add(order.attempt().job());
              jars.keepIn(kept.folder(), order.attempt().job());
            });
  }

  /** The name is new each time, as the folder from before a restart may just be being deleted. */
  private Kept keep(String id) {
    return new Kept(id + "." + Long.toHexString(setup.random().nextLong()), new HashSet<>());
  }

  /** Ends the pipelines that the registry does not name, once none of their jobs is here. */
  void endOthers(ReportSeen seen, Set<String> jobsHere) {
    byId.values().forEach(kept -> kept.stages().retainAll(jobsHere));
    end(id -> byId.get(id).stages().isEmpty() && !seen.jobs().contains(id));
  }

  /** The job has no space here, so its pipeline must take none either. */
  void evict(String job) {
    end(id -> byId.get(id).stages().contains(job));
  }

  private void end(Predicate<String> which) {
    List<String> ended = byId.keySet().stream().filter(which).toList();
    for (String id : ended) {
      String folder = byId.remove(id).folder();
      jars.forget(folder);
      setup.runner().endJob(id);
      dropFolder.accept(folder);
    }
  }
}
