package dev.troupe.mapreduce.registry;

import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskCount;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.chain.RegisteredChain;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobAccepted;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobEnded;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobKilled;
import dev.troupe.mapreduce.protocol.MapReduceEvent.OfRegistry;
import dev.troupe.mapreduce.protocol.RegisteredJob;
import dev.troupe.mapreduce.task.files.InputNotes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Keeps the status that each running job's coordinator has last reported. */
public final class JobStatuses {

  private final Map<String, JobStatus> latest = new HashMap<>();

  public void put(JobStatus status) {
    latest.put(status.job(), status);
  }

  /** Whether the job's coordinator has said anything. */
  public boolean has(String job) {
    return latest.containsKey(job);
  }

  /** False while the job commits, which takes no slot. */
  boolean hasTasksLeft(String job) {
    JobStatus told = latest.get(job);
    return told != null
        && (told.maps().done() < told.maps().total()
            || told.reduces().done() < told.reduces().total());
  }

  public void remove(String job) {
    latest.remove(job);
  }

  public void clear() {
    latest.clear();
  }

  public JobStatus of(RegisteredJob job) {
    JobStatus told = latest.get(job.accepted().job());
    return (told != null ? told : of(job, job.waits() ? JobPhase.WAITING : JobPhase.MAPPING, 0))
        .withInputs(job.accepted().spec().inputs());
  }

  public static JobStatus of(RegisteredJob job, JobPhase phase, long endedMillis) {
    JobAccepted accepted = job.accepted();
    return new JobStatus(
        accepted.job(),
        accepted.spec().name(),
        accepted.spec().outputFolder(),
        phase,
        new TaskCount(AcceptedJobs.mapTasks(accepted), 0, 0, 0),
        new TaskCount(accepted.spec().reducers(), 0, 0, 0),
        0,
        0,
        InputNotes.counters(accepted.spec(), new TreeMap<>()),
        phase == JobPhase.FAILED ? JobStatus.KILLED : "",
        accepted.millis(),
        endedMillis);
  }

  /** The events that kill a job. One that waits has no coordinator to end it. */
  public static List<OfRegistry> killing(RegisteredJob job, long now) {
    String id = job.accepted().job();
    return job.waits()
        ? List.of(new JobKilled(id), new JobEnded(id, of(job, JobPhase.FAILED, now)))
        : List.of(new JobKilled(id));
  }

  /** A chain stands as its latest step does. Until it has one, its driver is its only worker. */
  public JobStatus of(RegistryState state, RegisteredChain chain) {
    JobSpec spec = chain.accepted().spec();
    int number = chain.lastStep();
    if (number == 0) {
      TaskCount none = new TaskCount(0, 0, 0, 0);
      return new JobStatus(
              chain.id(),
              spec.name(),
              spec.outputFolder(),
              JobPhase.WAITING,
              none,
              none,
              chain.waits() ? 0 : 1,
              0,
              new TreeMap<>(),
              "",
              chain.accepted().millis(),
              0)
          .withInputs(spec.inputs());
    }
    JobStatus step =
        chain
            .steps()
            .get(number)
            .ended()
            .orElseGet(() -> of(state.jobs().get(ChainJob.stepId(chain.id(), number))));
    String name =
        ChainJob.namesStep(step)
            ? step.name()
            : "%s, step %s: %s".formatted(spec.name(), number, step.name());
    return ofChain(
        chain, step, name, step.phase().isLast() ? JobPhase.REDUCING : step.phase(), "", 0);
  }

  static JobStatus ended(RegisteredChain chain, JobStatus result, long now) {
    String name = result.phase() == JobPhase.DONE ? chain.accepted().spec().name() : result.name();
    return ofChain(chain, result, name, result.phase(), result.error(), now);
  }

  private static JobStatus ofChain(
      RegisteredChain chain,
      JobStatus step,
      String name,
      JobPhase phase,
      String error,
      long endedMillis) {
    JobAccepted accepted = chain.accepted();
    return new JobStatus(
            chain.id(),
            name,
            accepted.spec().outputFolder(),
            phase,
            step.maps(),
            step.reduces(),
            step.workers(),
            step.failures(),
            step.counters(),
            error,
            accepted.millis(),
            endedMillis)
        .withInputs(accepted.spec().inputs());
  }

  /** The latest first; without what makes a long list large. */
  public List<JobStatus> all(RegistryState state) {
    List<JobStatus> all = new ArrayList<>();
    List.copyOf(state.jobs().values()).forEach(job -> all.add(0, of(job).inShort()));
    state.chains().values().forEach(chain -> all.add(0, of(state, chain).inShort()));
    state.ended().descendingIterator().forEachRemaining(ended -> all.add(ended.inShort()));
    return all;
  }
}
