package dev.troupe.mapreduce.registry;

import dev.troupe.mapreduce.JobFiles;
import dev.troupe.mapreduce.JobFilesException;
import dev.troupe.mapreduce.JobFingerprint;
import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.MapReduceEvent.JobAccepted;
import dev.troupe.mapreduce.MapReduceMessage.Submit;
import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.RegistryState;
import dev.troupe.mapreduce.VersionMark;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.commit.WriteMode;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.net.NodeClock;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.annotation.InternalApi;

/** Decides for the registry whether a submitted job is planned, and then whether it is accepted. */
@InternalApi
public final class Admission {

  /** What becomes of a job. */
  public sealed interface Decision {}

  public record Accept(JobAccepted job) implements Decision {}

  /**
   * The job is not taken.
   *
   * @param again whether the same request may succeed later
   */
  public record Refuse(boolean again, String why) implements Decision {}

  private final MapReduceSettings.Limits limits;
  private final NodeClock clock;
  private final JobFiles files;
  private final KnownWorkers workers;
  private final Set<String> planning = new TreeSet<>();

  public Admission(
      MapReduceSettings.Limits limits, NodeClock clock, JobFiles files, KnownWorkers workers) {
    this.limits = limits;
    this.clock = clock;
    this.files = files;
    this.workers = workers;
  }

  /** Why the job is not planned now; empty if it may be. */
  public Optional<String> postpone(RegistryState state, String job) {
    if (planning.contains(job)) {
      return Optional.of(JobRefusedException.PLANNING);
    }
    if (workers.areAwaited()) {
      return Optional.of("no worker has reported yet");
    }
    return state.waiting() + planning.size() >= limits.waitingJobs()
        ? Optional.of("too many jobs wait already")
        : Optional.empty();
  }

  public CompletionStage<JobPlan> plan(Submit submit) {
    planning.add(submit.job());
    return JobPlan.of(
        submit.job(),
        VersionMark.remove(submit.spec()),
        files,
        limits,
        new InputPlan.Workers(workers.slots(), workers.anyIsOld()));
  }

  public boolean isPlanning(String job) {
    return planning.contains(job);
  }

  public void planEnded(String job) {
    planning.remove(job);
  }

  /** A restart of the registry may have dropped their results. */
  public void forgetPlans() {
    planning.clear();
  }

  /**
   * Accepts or refuses a job whose planning has ended.
   *
   * @param failure of the planning; null if there is a plan
   */
  public Decision decide(RegistryState state, Submit submit, JobPlan plan, Throwable failure) {
    if (failure != null) {
      return new Refuse(!JobFilesException.isLasting(failure), JobFilesException.text(failure));
    }
    if (!plan.refusal().isEmpty()) {
      return new Refuse(false, plan.refusal());
    }
    if (PipelineStage.is(plan.spec()) && workers.allLackPipelines()) {
      return new Refuse(false, VersionMark.PIPELINES_NEED_UPGRADE);
    }
    String output = plan.spec().outputFolder();
    if (state.jobs().values().stream()
        .anyMatch(other -> isInTheWay(other.accepted().spec(), plan.spec()))) {
      return new Refuse(false, "another job writes to " + output);
    }
    JobAccepted accepted =
        AcceptedJobs.of(
            submit.job(), plan.spec(), plan.splits(), clock.wallMillis(), !plan.anyWorkerOld());
    return ifRoom(
        state, accepted.withFingerprint(JobFingerprint.of(VersionMark.remove(submit.spec()))));
  }

  /** Runs on a table that may exist settle their conflicts when they commit. */
  private static boolean isInTheWay(JobSpec running, JobSpec job) {
    return running.outputFolder().equals(job.outputFolder())
        && (WriteMode.of(running.parameters()) == WriteMode.FAIL
            || WriteMode.of(job.parameters()) == WriteMode.FAIL);
  }

  private static Decision ifRoom(RegistryState state, JobAccepted accepted) {
    long bytes = AcceptedJobs.bytes(accepted);
    if (bytes > AcceptedJobs.MOST_BYTES) {
      return new Refuse(
          false,
          "the list of the job's splits is too long to store: take fewer files, or shorter paths");
    }
    long others =
        state.jobs().values().stream().mapToLong(job -> AcceptedJobs.bytes(job.accepted())).sum();
    return others + bytes > AcceptedJobs.MOST_BYTES_OF_ALL
        ? new Refuse(true, "too many large jobs wait already")
        : new Accept(accepted);
  }
}
