package dev.troupe.mapreduce.registry;

import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.protocol.RegisteredJob;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.net.NodeClock;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks the pipelines for which workers keep jars and JVMs. It is not journaled: after a restart a
 * pipeline that was between two stages only loses time.
 */
public final class RunningPipelines {

  /** A command that submits no further stage for so long may have been killed. */
  static final Duration BETWEEN_STAGES = Duration.ofSeconds(30);

  private final NodeClock clock;
  private final Map<String, Long> nextStageDue = new TreeMap<>();

  public RunningPipelines(NodeClock clock) {
    this.clock = clock;
  }

  /** Takes the last status of any job. */
  public void ended(JobStatus job) {
    PipelineStage.of(job)
        .ifPresent(
            stage -> {
              if (job.phase() == JobPhase.DONE && !stage.isLast()) {
                nextStageDue.put(
                    stage.pipeline(), clock.monotonicNanos() + BETWEEN_STAGES.toNanos());
              } else {
                nextStageDue.remove(stage.pipeline());
              }
            });
  }

  /** The ids of those that have a stage among these jobs, or are about to submit one. */
  public Set<String> ids(Collection<RegisteredJob> jobs) {
    nextStageDue.values().removeIf(due -> due - clock.monotonicNanos() < 0);
    Set<String> ids = new TreeSet<>(nextStageDue.keySet());
    jobs.forEach(job -> PipelineStage.pipelineOf(job.accepted().spec()).ifPresent(ids::add));
    return ids;
  }
}
