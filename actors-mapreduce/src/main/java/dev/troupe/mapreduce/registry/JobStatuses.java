package dev.troupe.mapreduce.registry;

import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobRegistry;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.MapReduceEvent.JobAccepted;
import dev.troupe.mapreduce.RegisteredJob;
import dev.troupe.mapreduce.RegistryState;
import dev.troupe.mapreduce.TaskCount;
import dev.troupe.mapreduce.task.files.InputNotes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.annotation.InternalApi;

/** Keeps the status that each running job's coordinator has last reported. */
@InternalApi
public final class JobStatuses {

  private final Map<String, JobStatus> latest = new HashMap<>();

  public void put(JobStatus status) {
    latest.put(status.job(), status);
  }

  /** Whether the job's coordinator has said anything. */
  public boolean has(String job) {
    return latest.containsKey(job);
  }

  public void remove(String job) {
    latest.remove(job);
  }

  public void clear() {
    latest.clear();
  }

  public JobStatus of(RegisteredJob job) {
    JobStatus told = latest.get(job.accepted().job());
    return told != null ? told : of(job, job.waits() ? JobPhase.WAITING : JobPhase.MAPPING, 0);
  }

  public static JobStatus of(RegisteredJob job, JobPhase phase, long endedMillis) {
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
  public List<JobStatus> all(RegistryState state) {
    List<JobStatus> all = new ArrayList<>();
    List.copyOf(state.jobs().values()).forEach(job -> all.add(0, of(job).inShort()));
    state.ended().descendingIterator().forEachRemaining(ended -> all.add(ended.inShort()));
    return all;
  }
}
