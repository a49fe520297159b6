package dev.troupe.mapreduce.registry;

import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.chain.JobKey;
import dev.troupe.mapreduce.chain.RegisteredChain;
import dev.troupe.mapreduce.chain.RegisteredChain.Step;
import dev.troupe.mapreduce.key.DoneJob;
import dev.troupe.mapreduce.key.InputDigest;
import dev.troupe.mapreduce.migration.StoredJobs;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobAccepted;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobEnded;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobKilled;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobStarted;
import dev.troupe.mapreduce.protocol.MapReduceEvent.OfRegistry;
import dev.troupe.mapreduce.protocol.RegisteredJob;
import dev.troupe.mapreduce.protocol.RegistrySnapshot;
import dev.troupe.mapreduce.share.RetentionRules;
import dev.troupe.mapreduce.storage.JobPaths;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** All jobs that run or wait, in the order in which they came, and the last that have ended. */
public final class RegistryState {

  /** Of all running jobs together: their coordinators keep some 300 bytes for each. */
  public static final int MAX_MAP_TASKS_AT_ONCE = 300_000;

  /** So many users can have their whole history at the same time. */
  private static final int WHOLE_HISTORIES = 5;

  private static final int MAX_ENDED = 10_000;

  private final int history;
  private final Map<String, RegisteredJob> jobs = new LinkedHashMap<>();
  private final Map<String, RegisteredChain> chains = new LinkedHashMap<>();
  private final Map<String, JobKey> doneKeys = new TreeMap<>();
  private final Map<String, Long> doneInputs = new TreeMap<>();
  private final ArrayDeque<JobStatus> ended = new ArrayDeque<>();
  private final Map<String, Long> endedFingerprints = new TreeMap<>();

  /**
   * @param history how many ended jobs are remembered of each user
   */
  public RegistryState(int history) {
    this.history = history;
  }

  static RegistryState of(RegistrySnapshot snapshot, int history) {
    RegistryState state = new RegistryState(history);
    for (RegisteredJob job : snapshot.jobs()) {
      JobAccepted accepted = StoredJobs.current(job.accepted());
      state.jobs.put(accepted.job(), new RegisteredJob(accepted, job.coordinator(), job.killed()));
    }
    snapshot.chains().forEach(chain -> state.chains.put(chain.id(), chain));
    state.doneKeys.putAll(snapshot.keys());
    state.doneInputs.putAll(snapshot.inputs());
    state.endedFingerprints.putAll(snapshot.fingerprints());
    state.ended.addAll(snapshot.ended());
    snapshot.ended().stream().map(job -> JobOwner.of(job.job())).distinct().forEach(state::trim);
    return state;
  }

  RegistrySnapshot toSnapshot() {
    return new RegistrySnapshot(
        List.copyOf(jobs.values()),
        List.copyOf(ended),
        new TreeMap<>(endedFingerprints),
        List.copyOf(chains.values()),
        new TreeMap<>(doneKeys),
        new TreeMap<>(doneInputs));
  }

  /**
   * The state after an event. The empty one stays empty: a restart after a failed write begins with
   * it again.
   */
  public RegistryState apply(OfRegistry event) {
    return jobs.isEmpty() && chains.isEmpty() && ended.isEmpty()
        ? new RegistryState(history).change(event)
        : change(event);
  }

  private RegistryState change(OfRegistry event) {
    ChainJob.chainOf(event.job()).map(chains::get).ifPresent(chain -> recordStep(chain, event));
    if (event instanceof JobAccepted accepted && ChainJob.is(accepted.spec())) {
      dropStatus(accepted.job());
      chains.put(accepted.job(), RegisteredChain.of(accepted));
    } else if (event instanceof JobStarted started && started.driver() != null) {
      chains.computeIfPresent(started.job(), (id, chain) -> chain.with(started.driver()));
    } else if (event instanceof JobAccepted accepted) {
      jobs.put(
          accepted.job(),
          new RegisteredJob(StoredJobs.current(accepted), RegisteredJob.WAITS, false));
    } else if (event instanceof JobStarted started) {
      jobs.computeIfPresent(
          started.job(),
          (id, job) -> new RegisteredJob(job.accepted(), started.coordinator(), job.killed()));
    } else if (event instanceof JobKilled killed) {
      jobs.computeIfPresent(
          killed.job(), (id, job) -> new RegisteredJob(job.accepted(), job.coordinator(), true));
    } else if (event instanceof JobEnded over) {
      endedFingerprints.put(over.job(), fingerprint(over.job()));
      if (over.status().phase() == JobPhase.DONE) {
        accepted(over.job())
            .ifPresent(job -> JobKey.of(job.spec()).ifPresent(key -> keep(job, key)));
      }
      JobStatus status =
          accepted(over.job())
              .map(job -> over.status().withInputs(job.spec().inputs()))
              .orElse(over.status());
      chains.remove(over.job());
      jobs.remove(over.job());
      dropStatus(over.job());
      remember(status);
    }
    return this;
  }

  /** The chain of a command that was silent may go on, or be killed, after it has ended. */
  private void dropStatus(String job) {
    ended.removeIf(status -> status.job().equals(job));
  }

  /** Work that has run anew takes its key from the earlier job. */
  private void keep(JobAccepted job, JobKey key) {
    doneKeys
        .entrySet()
        .removeIf(
            done ->
                done.getValue().name().equals(key.name())
                    && JobOwner.of(done.getKey()).equals(JobOwner.of(job.job())));
    doneKeys.put(job.job(), key);
    InputDigest.in(job.spec().parameters()).ifPresent(digest -> doneInputs.put(job.job(), digest));
  }

  private void recordStep(RegisteredChain chain, OfRegistry event) {
    int number = ChainJob.stepNumber(event.job());
    Step known = chain.steps().get(number);
    if (event instanceof JobAccepted step) {
      long hash = Long.parseLong(step.spec().parameters().getOrDefault(ChainJob.STEP_HASH, "0"));
      chains.put(chain.id(), chain.with(number, new Step(hash, Optional.empty())));
    } else if (event instanceof JobEnded over && known != null) {
      chains.put(
          chain.id(), chain.with(number, new Step(known.hash(), Optional.of(over.status()))));
    }
  }

  private void remember(JobStatus status) {
    ended.add(status);
    trim(JobOwner.of(status.job()));
  }

  /** Steps are counted apart, so that a long chain does not push out its user's other work. */
  private void trim(Optional<String> owner) {
    ended.stream()
        .filter(job -> JobOwner.of(job.job()).equals(owner))
        .collect(Collectors.partitioningBy(job -> ChainJob.chainOf(job.job()).isPresent()))
        .values()
        .forEach(own -> own.subList(0, Math.max(0, own.size() - history)).forEach(this::forget));
    RetentionRules.surplus(ended, JobStatus::job, job -> 1, ofAllUsers(history))
        .forEach(this::forget);
  }

  /** How many ended jobs are remembered in all. */
  private static int ofAllUsers(int history) {
    return Math.max(history, Math.min(MAX_ENDED, WHOLE_HISTORIES * history));
  }

  private void forget(JobStatus status) {
    ended.remove(status);
    doneKeys.remove(status.job());
    doneInputs.remove(status.job());
    endedFingerprints.remove(status.job());
    ended.stream()
        .filter(step -> step.job().startsWith(status.job()))
        .filter(step -> ChainJob.chainOf(step.job()).equals(Optional.of(status.job())))
        .toList()
        .forEach(this::forget);
  }

  /** Those that have not ended, by id. */
  public Map<String, RegisteredJob> jobs() {
    return jobs;
  }

  /**
   * The chains that have not ended, by id. They have no coordinator, and are not among the jobs.
   */
  public Map<String, RegisteredChain> chains() {
    return chains;
  }

  /** Whether this is a chain that has not ended, and that its command drives. */
  public boolean isOfCommand(String chain) {
    return chains.containsKey(chain) && chains.get(chain).isOfCommand();
  }

  /** The jobs and chains that have not ended. */
  public Stream<JobAccepted> underWay() {
    return Stream.concat(
        jobs.values().stream().map(RegisteredJob::accepted),
        chains.values().stream().map(RegisteredChain::accepted));
  }

  private Optional<JobAccepted> accepted(String job) {
    return Optional.ofNullable(jobs.get(job))
        .map(RegisteredJob::accepted)
        .or(() -> Optional.ofNullable(chains.get(job)).map(RegisteredChain::accepted));
  }

  /** The ids and the keys of the work that has a key of this name, and has not failed. */
  public Stream<Map.Entry<String, JobKey>> holders(String key) {
    Stream<Map.Entry<String, JobKey>> running =
        underWay()
            .flatMap(job -> JobKey.of(job.spec()).map(its -> Map.entry(job.job(), its)).stream());
    return Stream.concat(running, doneKeys.entrySet().stream())
        .filter(one -> one.getValue().name().equals(key));
  }

  /** Empty unless the job is done, and has a key. */
  public Optional<DoneJob> done(String job) {
    OptionalLong input =
        doneInputs.containsKey(job) ? OptionalLong.of(doneInputs.get(job)) : OptionalLong.empty();
    return ended(job)
        .filter(status -> doneKeys.containsKey(job))
        .map(status -> new DoneJob(status, input));
  }

  /** Those that have ended, the last one last. */
  public ArrayDeque<JobStatus> ended() {
    return ended;
  }

  public Optional<JobStatus> ended(String job) {
    return ended.stream()
        .filter(status -> status.job().equals(job))
        .findFirst()
        .or(
            () ->
                ChainJob.chainOf(job)
                    .map(chains::get)
                    .map(chain -> chain.steps().get(ChainJob.stepNumber(job)))
                    .flatMap(Step::ended));
  }

  /** Whether the job runs, waits, or is among the last that have ended. */
  boolean knows(String job) {
    return accepted(job).isPresent() || ended(job).isPresent();
  }

  /** Whether this is the job that is known under the id. */
  public boolean isRepeat(String job, JobSpec submitted) {
    if (fingerprint(job) != JobFingerprint.UNKNOWN) {
      return fingerprint(job) == JobFingerprint.of(submitted);
    }
    // Without a fingerprint, the status is all that is known of an ended job.
    BiPredicate<String, String> isSubmitted =
        (name, output) -> name.equals(submitted.name()) && output.equals(submitted.outputFolder());
    Optional<JobStatus> over = ended(job);
    if (over.isPresent()) {
      return isSubmitted.test(over.get().name(), over.get().outputFolder());
    }
    JobSpec known = jobs.get(job).accepted().spec();
    return isSubmitted.test(known.name(), known.outputFolder());
  }

  private long fingerprint(String job) {
    return accepted(job)
        .map(JobAccepted::fingerprint)
        .orElse(endedFingerprints.getOrDefault(job, JobFingerprint.UNKNOWN));
  }

  /** Whether a job that runs or waits has this folder, or is a step of the chain that has it. */
  public boolean needsFolder(String name) {
    String below = JobPaths.folder(name) + "/";
    return accepted(ChainJob.owner(name)).isPresent()
        || jobs.values().stream()
            .anyMatch(job -> job.accepted().spec().outputFolder().startsWith(below));
  }

  /** The ids of the jobs that have a coordinator. */
  public List<String> started() {
    return jobs.keySet().stream().filter(job -> !jobs.get(job).waits()).toList();
  }

  public int waiting() {
    return (int) jobs.values().stream().filter(RegisteredJob::waits).count();
  }

  /** The lowest number of a coordinator that no job has, if there is memory for this job too. */
  public OptionalInt freeCoordinator(int max, JobAccepted next) {
    int running =
        jobs.values().stream()
            .filter(job -> !job.waits())
            .mapToInt(job -> AcceptedJobs.mapTasks(job.accepted()))
            .sum();
    if (running + AcceptedJobs.mapTasks(next) > MAX_MAP_TASKS_AT_ONCE) {
      return OptionalInt.empty();
    }
    return IntStream.range(0, max)
        .filter(number -> jobs.values().stream().noneMatch(job -> job.coordinator() == number))
        .findFirst();
  }
}
