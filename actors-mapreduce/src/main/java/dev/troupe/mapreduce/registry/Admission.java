package dev.troupe.mapreduce.registry;

import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.chain.JobKey;
import dev.troupe.mapreduce.chain.RegisteredChain;
import dev.troupe.mapreduce.commit.WriteMode;
import dev.troupe.mapreduce.key.DoneJob;
import dev.troupe.mapreduce.migration.StageVersion;
import dev.troupe.mapreduce.migration.Submissions;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.owner.OwnedJobRules;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobAccepted;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobStarted;
import dev.troupe.mapreduce.protocol.MapReduceEvent.OfRegistry;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Submit;
import dev.troupe.mapreduce.protocol.RegisteredJob;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.net.NodeClock;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Decides for the registry whether a submitted job is planned, and then whether it is accepted. */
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

  /** The work is that of this job, which has its key. */
  public record Join(String job) implements Decision {}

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
    if (files
        .owner(job)
        .filter(user -> !user.isKnown() || workers.areTryingSandboxes())
        .isPresent()) {
      return Optional.of("the nodes are not ready for users' jobs yet");
    }
    if (ChainJob.chainOf(job).filter(chain -> !state.isOfCommand(chain)).isPresent()) {
      return Optional.empty(); // the chains that wait may wait for this one
    }
    Map<String, Long> waiting = new TreeMap<>();
    planning.forEach(id -> waiting.put(id, 1L));
    state.jobs().values().stream()
        .filter(RegisteredJob::waits)
        .forEach(one -> waiting.put(one.accepted().job(), 1L));
    state.chains().values().stream()
        .filter(RegisteredChain::waits)
        .forEach(one -> waiting.put(one.id(), 1L));
    String what = "places in the queue (troupe.mapreduce.waiting-jobs)";
    return waiting.size() >= limits.waitingJobs()
        ? Optional.of("too many jobs wait already")
        : overShare(job, 1, waiting, limits.waitingJobs(), what)
            .map(why -> "too many jobs wait already: " + why);
  }

  private Optional<String> overShare(
      String job, long more, Map<String, Long> held, long limit, String what) {
    return files
        .owner(job)
        .flatMap(user -> OwnedJobRules.overShare(user, job, more, held, limit, what));
  }

  /** Decides by the job's key; empty if it has none, or is the first with it. */
  public static Optional<Decision> byKey(RegistryState state, Submit submit) {
    JobSpec spec = submit.spec();
    return JobKey.of(spec).flatMap(key -> byKey(state, key, spec, JobOwner.of(submit.job())));
  }

  private static Optional<Decision> byKey(
      RegistryState state, JobKey key, JobSpec spec, Optional<String> owner) {
    Optional<Map.Entry<String, JobKey>> holder =
        state
            .holders(key.name())
            .filter(one -> JobOwner.of(one.getKey()).equals(owner))
            .findFirst();
    if (holder.isEmpty()) {
      if (state.holders(key.name()).anyMatch(one -> key.clashesWith(one.getValue()))) {
        return Optional.of(
            new Refuse(
                false,
                "another user's work for this output has the key '%s'; give different work a key of its own"
                    .formatted(key.name())));
      }
      return key.mistake()
          .or(() -> spec.inputs().isEmpty() ? Optional.of(JobKey.UNUSED) : Optional.empty())
          .map(why -> new Refuse(false, why));
    }
    String job = holder.get().getKey();
    if (state.jobs().containsKey(job) && state.jobs().get(job).killed()) {
      // It may still commit, so it is not known yet whether the work has to run anew.
      return Optional.of(new Refuse(true, "the job " + job + " has this key, and is being killed"));
    }
    Optional<String> conflict = key.conflict(job, holder.get().getValue());
    return Optional.of(conflict.isPresent() ? new Refuse(false, conflict.get()) : new Join(job));
  }

  /**
   * The job that this decision joins, if that is done. The plan has to look at its result first.
   */
  public static Optional<DoneJob> done(RegistryState state, Optional<Decision> byKey) {
    return byKey.orElse(null) instanceof Join join ? state.done(join.job()) : Optional.empty();
  }

  /** A chain's driver looks at its inputs and its output. */
  private Decision decideChain(RegistryState state, Submit submit, JobSpec spec) {
    String job = submit.job();
    if (ChainJob.chainOf(ChainJob.stepId(job, 1)).isEmpty()
        || !JobPaths.isId(ChainJob.stepId(job, Integer.MAX_VALUE))) {
      return new Refuse(false, "a chain cannot have the id " + job);
    }
    JobAccepted chain = AcceptedJobs.of(job, spec, List.of(), clock.wallMillis());
    return ifSpace(state, submit, chain);
  }

  public CompletionStage<JobPlan> plan(Submit submit, Optional<DoneJob> done) {
    planning.add(submit.job());
    // Tasks of release 0.6 know no blocks of groups.
    JobSpec spec =
        PipelineStage.withBlocks(
            Submissions.withPatterns(JobKey.withDigest(submit.spec())),
            workers.clusterVersion() >= 7);
    String job = submit.job();
    boolean onlyAsks = done.isPresent() && spec.inputs().isEmpty();
    Optional<String> refusal =
        files
            .owner(job)
            .filter(user -> !onlyAsks)
            .flatMap(user -> OwnedJobRules.refusal(user, spec).or(workers::whyNoneHasSandbox))
            .or(() -> StageVersion.refusal(spec, workers.clusterVersion()));
    if (refusal.isPresent()) {
      return CompletableFuture.completedFuture(new JobPlan(null, List.of(), refusal.get()));
    }
    int slots = workers.slots();
    boolean mayCut = workers.clusterVersion() >= 7;
    try {
      JobFiles own = files.forJob(job);
      Function<JobSpec, CompletionStage<JobPlan>> plan =
          work ->
              ChainJob.is(work)
                  ? charged(new JobPlan(work, List.of(), ""), own, ChainJob.folder(job))
                  : JobPlan.of(job, work, own, limits, slots, mayCut)
                      .thenCompose(made -> charged(made, own, JobPaths.folder(job)));
      return JobKey.of(spec).isPresent()
          ? KeyedPlan.of(job, spec, done, own, plan)
          : plan.apply(spec);
    } catch (
        RuntimeException malformed) { // else its sender would restart the registry again and again
      return CompletableFuture.completedFuture(new JobPlan(null, List.of(), malformed.toString()));
    }
  }

  private static CompletionStage<JobPlan> charged(JobPlan plan, JobFiles files, String folder) {
    return plan.refusal().isEmpty()
        ? files.chargeTo(plan.spec().outputFolder(), folder).thenApply(done -> plan)
        : CompletableFuture.completedFuture(plan);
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
   * @param done the job whose result the plan has looked at
   * @param failure of the planning; null if there is a plan
   */
  public Decision decide(
      RegistryState state, Submit submit, Optional<DoneJob> done, JobPlan plan, Throwable failure) {
    Optional<Decision> keyed = byKey(state, submit);
    boolean lookedAt = done.isPresent() && done.equals(done(state, keyed));
    if (KeyedPlan.STANDS.equals(plan)) {
      return keyed.orElse(new Refuse(true, "the job with this key has just been forgotten"));
    } else if (keyed.isPresent() && !lookedAt) {
      return keyed.get();
    }
    Optional<String> chain = ChainJob.chainOf(submit.job());
    if (chain.isPresent() && chain.map(state.chains()::get).filter(it -> !it.commits()).isEmpty()) {
      return new Refuse(false, ChainJob.STALE);
    }
    if (failure != null) {
      return new Refuse(!JobFilesException.isLasting(failure), JobFilesException.text(failure));
    }
    if (!plan.refusal().isEmpty()) {
      return new Refuse(false, plan.refusal());
    }
    String output = plan.spec().outputFolder();
    // A command that was killed is listed a while longer, and must not keep its repeat out.
    if (state
        .underWay()
        .filter(other -> !state.isOfCommand(other.job()))
        .anyMatch(other -> isInTheWay(other.spec(), plan.spec()))) {
      return new Refuse(false, "another job writes to " + output);
    }
    if (ChainJob.is(plan.spec())) {
      return decideChain(state, submit, plan.spec());
    }
    JobAccepted accepted =
        AcceptedJobs.of(submit.job(), plan.spec(), plan.splits(), clock.wallMillis());
    return ifSpace(state, submit, accepted);
  }

  /** Deletes the jars and side files of a job that will not run. */
  public void discard(Submit submit) {
    String job = submit.job();
    if (JobPaths.isId(job)) {
      files.delete(ChainJob.is(submit.spec()) ? ChainJob.folder(job) : JobPaths.folder(job));
    }
  }

  /** The new job, and its start if there is a coordinator for it. */
  public List<OfRegistry> events(RegistryState state, JobAccepted job) {
    Optional<JobStarted> start =
        nextInLine(state).isEmpty() && hasTurn(state, job) ? start(state, job) : Optional.empty();
    return start.isPresent() ? List.of(job, start.get()) : List.of(job);
  }

  /** The start of the job whose turn it is, if there is a coordinator for it. */
  public Optional<JobStarted> next(RegistryState state) {
    return nextInLine(state).flatMap(job -> start(state, job));
  }

  /** The oldest job of the user who has the fewest running. */
  private Optional<JobAccepted> nextInLine(RegistryState state) {
    List<String> started = state.started();
    return state.jobs().values().stream()
        .filter(RegisteredJob::waits)
        .map(RegisteredJob::accepted)
        .sorted(Comparator.comparingLong(job -> OwnedJobRules.ofItsOwner(job.job(), started)))
        .filter(job -> hasTurn(state, job))
        .findFirst();
  }

  private boolean hasTurn(RegistryState state, JobAccepted job) {
    List<String> started = state.started();
    // A user's only job keeps its turn however large it is, or smaller ones would pass it for ever.
    return OwnedJobRules.ofItsOwner(job.job(), started) == 0
        || (OwnedJobRules.isWithinShare(job.job(), started, limits.jobsAtOnce())
            && hasShareOfMapTasks(state, job));
  }

  private boolean hasShareOfMapTasks(RegistryState state, JobAccepted job) {
    Map<String, Long> running = new TreeMap<>();
    for (String id : state.started()) {
      running.put(id, (long) AcceptedJobs.mapTasks(state.jobs().get(id).accepted()));
    }
    long max = RegistryState.MAX_MAP_TASKS_AT_ONCE;
    return overShare(job.job(), AcceptedJobs.mapTasks(job), running, max, "map tasks").isEmpty();
  }

  private Optional<JobStarted> start(RegistryState state, JobAccepted job) {
    return state.freeCoordinator(limits.jobsAtOnce(), job).stream()
        .mapToObj(number -> new JobStarted(job.job(), number, null))
        .findFirst();
  }

  /** Runs on a table that may exist settle their conflicts when they commit. */
  private static boolean isInTheWay(JobSpec running, JobSpec job) {
    return running.outputFolder().equals(job.outputFolder())
        && (WriteMode.of(running.parameters()) == WriteMode.FAIL
            || WriteMode.of(job.parameters()) == WriteMode.FAIL);
  }

  private Decision ifSpace(RegistryState state, Submit submit, JobAccepted job) {
    JobAccepted accepted = job.withFingerprint(JobFingerprint.of(submit.spec()));
    long bytes = AcceptedJobs.bytes(accepted);
    if (bytes > AcceptedJobs.MAX_BYTES) {
      return new Refuse(
          false,
          "the list of the job's splits is too long to store: take fewer files, or shorter paths");
    }
    Map<String, Long> held =
        state.underWay().collect(Collectors.toMap(JobAccepted::job, AcceptedJobs::bytes));
    long max = AcceptedJobs.MAX_BYTES_OF_ALL;
    if (held.values().stream().mapToLong(Long::longValue).sum() + bytes > max) {
      return new Refuse(true, "too many large jobs wait already");
    }
    return overShare(job.job(), bytes, held, max, "bytes for jobs' splits and parameters")
        .<Decision>map(why -> new Refuse(true, "too many large jobs wait already: " + why))
        .orElse(new Accept(accepted));
  }
}
