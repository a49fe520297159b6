package dev.troupe.mapreduce.registry;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.protocol.Timeline;
import dev.troupe.mapreduce.share.RetentionRules;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The attempts of the latest jobs; the job that has been quiet for longest comes first. */
public final class HistoryState {

  /** Older jobs are forgotten beyond so many attempts. It keeps a snapshot at about 1 MB. */
  static final int MAX_ATTEMPTS = 20_000;

  /** What is stored of it. */
  public record Snapshot(List<Timeline> jobs) implements KryoMessage {}

  private final int maxJobs;
  private final Map<String, JobAttempts> jobs = new LinkedHashMap<>();

  HistoryState(int maxJobs) {
    this.maxJobs = maxJobs;
  }

  static HistoryState of(Snapshot snapshot, int maxJobs) {
    HistoryState state = new HistoryState(maxJobs);
    snapshot.jobs().forEach(job -> state.jobs.put(job.job(), JobAttempts.of(job)));
    return state;
  }

  Snapshot toSnapshot() {
    return new Snapshot(jobs.values().stream().map(JobAttempts::toSnapshot).toList());
  }

  /** The empty state stays empty: a restart after a failed write begins with it again. */
  HistoryState apply(AttemptChange change) {
    return (jobs.isEmpty() ? new HistoryState(maxJobs) : this).change(change);
  }

  private HistoryState change(AttemptChange change) {
    JobAttempts attempts = jobs.remove(change.job());
    if (attempts == null) {
      makeSpace();
      attempts = new JobAttempts(change.job());
    }
    attempts.apply(change);
    jobs.put(change.job(), attempts);
    return this;
  }

  private void makeSpace() {
    RetentionRules.surplus(jobs.keySet(), job -> job, job -> 1, maxJobs - 1L).forEach(jobs::remove);
    RetentionRules.surplus(jobs.keySet(), job -> job, job -> jobs.get(job).size(), MAX_ATTEMPTS)
        .forEach(jobs::remove);
  }

  /** See {@link JobAttempts#shown}; without attempts if the job is not known. */
  Timeline shown(String job, long endedMillis) {
    return jobs.getOrDefault(job, new JobAttempts(job)).shown(endedMillis);
  }
}
