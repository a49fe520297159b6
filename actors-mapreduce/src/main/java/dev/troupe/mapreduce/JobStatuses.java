package dev.troupe.mapreduce;

import dev.troupe.mapreduce.MapReduceEvent.JobAccepted;
import dev.troupe.mapreduce.task.files.InputNotes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the registry tells of jobs that have not ended: what their coordinators have last said. */
final class JobStatuses {

  private final Map<String, JobStatus> latest = new HashMap<>();

  void put(JobStatus status) {
    latest.put(status.job(), status);
  }

  /** Whether the job's coordinator has said anything. */
  boolean has(String job) {
    return latest.containsKey(job);
  }

  void remove(String job) {
    latest.remove(job);
  }

  void clear() {
    latest.clear();
  }

  JobStatus of(RegisteredJob job) {
    JobStatus told = latest.get(job.accepted().job());
    return told != null ? told : of(job, job.waits() ? JobPhase.WAITING : JobPhase.MAPPING, 0);
  }

  static JobStatus of(RegisteredJob job, JobPhase phase, long endedMillis) {
    JobAccepted accepted = job.accepted();
    return new JobStatus(
        accepted.job(),
        accepted.spec().name(),
        accepted.spec().outputFolder(),
        phase,
        new TaskCount(AcceptedJobs.mapTasks(accepted), 0, 0, 0),
        new TaskCount(AcceptedJobs.spec(accepted).reducers(), 0, 0, 0),
        0,
        0,
        InputNotes.counters(accepted.spec(), new TreeMap<>()),
        phase == JobPhase.FAILED ? JobRegistry.KILLED : "",
        accepted.millis(),
        endedMillis);
  }

  /** The latest first; without what makes a long list large. */
  List<JobStatus> all(RegistryState state) {
    List<JobStatus> all = new ArrayList<>();
    List.copyOf(state.jobs().values()).forEach(job -> all.add(0, of(job).inShort()));
    state.ended().descendingIterator().forEachRemaining(ended -> all.add(ended.inShort()));
    return all;
  }
}
