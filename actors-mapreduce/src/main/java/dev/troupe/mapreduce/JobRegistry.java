package dev.troupe.mapreduce;

import dev.troupe.mapreduce.MapReduceEvent.JobAccepted;
import dev.troupe.mapreduce.MapReduceEvent.JobEnded;
import dev.troupe.mapreduce.MapReduceEvent.JobKilled;
import dev.troupe.mapreduce.MapReduceEvent.JobStarted;
import dev.troupe.mapreduce.MapReduceEvent.OfRegistry;
import dev.troupe.mapreduce.MapReduceMessage.AskJob;
import dev.troupe.mapreduce.MapReduceMessage.AskTimeline;
import dev.troupe.mapreduce.MapReduceMessage.ClientRequest;
import dev.troupe.mapreduce.MapReduceMessage.Job;
import dev.troupe.mapreduce.MapReduceMessage.Jobs;
import dev.troupe.mapreduce.MapReduceMessage.KillJob;
import dev.troupe.mapreduce.MapReduceMessage.ListJobs;
import dev.troupe.mapreduce.MapReduceMessage.NodeReachable;
import dev.troupe.mapreduce.MapReduceMessage.Refused;
import dev.troupe.mapreduce.MapReduceMessage.ReportSeen;
import dev.troupe.mapreduce.MapReduceMessage.Submit;
import dev.troupe.mapreduce.MapReduceMessage.ToRegistry;
import dev.troupe.mapreduce.MapReduceMessage.WorkerReport;
import dev.troupe.mapreduce.task.JobFormat;
import dev.troupe.net.MastersJournal;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.BackoffSupervisorStrategy;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * Takes jobs, gives each its {@link Coordinator}, and passes on to the coordinators what workers
 * report. It is on one node; jobs that had not ended when that crashed go on when it is back.
 */
public final class JobRegistry
    extends EventSourcedBehavior<JobRegistry.Command, OfRegistry, RegistryState> {

  /** What it is told. */
  public sealed interface Command {}

  private record FromNetwork(ToRegistry message) implements Command {}

  private record Planned(Submit submit, JobPlan plan, Throwable failure) implements Command {}

  private record Standing(JobStatus status) implements Command {}

  private record CoordinatorStopped(int number, ActorRef<Coordinator.Command> coordinator)
      implements Command {}

  private enum Recovered implements Command {
    INSTANCE
  }

  /** The end of a large job may make room for several. */
  private enum StartNext implements Command {
    INSTANCE
  }

  /** Looks for what jobs have left behind. */
  private enum TidyUp implements Command {
    INSTANCE
  }

  /** What there is; null if the file system has not told. */
  private record Found(List<String> names) implements Command {}

  static final String KILLED = "killed";

  /** Tells a client to wait on: a tree of very many folders takes longer than its time limit. */
  static final String PLANNING = "the job's input is still being listed";

  /** Without chance, which would make each run of a simulation another one. */
  static final BackoffSupervisorStrategy AFTER_FAILED_WRITE =
      SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(10), 0.0);

  /** Thousands of workers go on reporting while a write waits for a new leader of the journal. */
  static final int STASH_CAPACITY = 100_000;

  private static final int SNAPSHOT_EVERY = 100;

  private final ActorContext<Command> context;
  private final MapReduceSettings settings;
  private final NodeClock clock;
  private final Network network;
  private final JobFiles files;
  private final Consumer<RegistryStatus> watch;
  private final ActorRef<JobStatus> standings;
  private final Map<Integer, ActorRef<Coordinator.Command>> coordinators = new TreeMap<>();
  private final JobStatuses standing = new JobStatuses();
  private final KnownWorkers workers;
  private final Set<String> planning = new TreeSet<>();
  private List<String> resumed = List.of();
  private ActorRef<AttemptHistory.Command> history;
  private int spawned;

  private JobRegistry(
      ActorContext<Command> context,
      MapReduceSettings settings,
      NodeClock clock,
      Network network,
      JobFiles files,
      Consumer<RegistryStatus> watch) {
    super(PersistenceId.ofUniqueId("mapreduce-registry"), AFTER_FAILED_WRITE);
    this.context = context;
    this.settings = settings;
    this.clock = clock;
    this.network = network;
    this.files = files;
    this.watch = watch;
    this.workers = new KnownWorkers(clock, settings.workerTimeout());
    this.standings = context.messageAdapter(JobStatus.class, Standing::new);
    network.register(
        MapReduceActors.REGISTRY,
        ToRegistry.class,
        context.messageAdapter(ToRegistry.class, FromNetwork::new));
  }

  /**
   * Makes the registry, reached under {@link MapReduceActors#REGISTRY}.
   *
   * @param watch is told how many jobs there are, on any thread
   */
  public static Behavior<Command> create(
      MapReduceSettings settings,
      NodeClock clock,
      Network network,
      JobFiles files,
      Consumer<RegistryStatus> watch) {
    return Behaviors.setup(
        context -> new JobRegistry(context, settings, clock, network, files, watch));
  }

  @Override
  public String journalPluginId() {
    return MastersJournal.of(context.getSystem()).journalPluginId();
  }

  @Override
  public String snapshotPluginId() {
    return MastersJournal.of(context.getSystem()).snapshotPluginId();
  }

  @Override
  public Optional<Integer> stashCapacity() {
    return Optional.of(STASH_CAPACITY);
  }

  @Override
  public RegistryState emptyState() {
    return new RegistryState(settings.limits().history());
  }

  @Override
  public EventHandler<RegistryState, OfRegistry> eventHandler() {
    return RegistryState::apply;
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(SNAPSHOT_EVERY, 1).withDeleteEventsOnSnapshot();
  }

  @Override
  public SnapshotAdapter<RegistryState> snapshotAdapter() {
    return new SnapshotAdapter<>() {
      @Override
      public Object toJournal(RegistryState state) {
        return state.toSnapshot();
      }

      @Override
      public RegistryState fromJournal(Object from) {
        return RegistryState.of((RegistrySnapshot) from, settings.limits().history());
      }
    };
  }

  @Override
  public SignalHandler<RegistryState> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(
            RecoveryCompleted.class,
            (state, signal) -> {
              // Not with Recovered: the commands that have waited come first, and may spawn.
              coordinators.clear();
              standing.clear();
              planning.clear();
              resumed =
                  state.jobs().keySet().stream()
                      .filter(job -> !state.jobs().get(job).waits())
                      .toList();
              spawnHistory();
              context.getSelf().tell(Recovered.INSTANCE);
            })
        .build();
  }

  /** At each recovery, because a restart ends all children. */
  private void spawnHistory() {
    history =
        context.spawn(AttemptHistory.create(settings, clock, network), "history-" + spawned++);
    resumed.forEach(job -> history.tell(AttemptChange.takeover(job, clock.wallMillis())));
  }

  @Override
  public CommandHandler<Command, OfRegistry, RegistryState> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Recovered.class, (state, recovered) -> onRecovered(state))
        .onCommand(FromNetwork.class, (state, from) -> onMessage(state, from.message()))
        .onCommand(Planned.class, this::onPlanned)
        .onCommand(Standing.class, (state, now) -> onStanding(state, now.status()))
        .onCommand(CoordinatorStopped.class, this::onCoordinatorStopped)
        .onCommand(StartNext.class, (state, next) -> startNext(state))
        .onCommand(TidyUp.class, tidyUp -> onTidyUp())
        .onCommand(Found.class, this::onFound)
        .onAnyCommand(() -> Effect().none());
  }

  private Effect<OfRegistry, RegistryState> onMessage(RegistryState state, ToRegistry message) {
    if (message instanceof WorkerReport report) {
      network.send(
          report.worker(),
          new ReportSeen(
              report.life(),
              report.number(),
              List.copyOf(state.jobs().keySet()),
              JobFormat.CURRENT));
      workers.take(report);
      Coordinator.Seen seen = new Coordinator.Seen(report);
      coordinators.values().forEach(coordinator -> coordinator.tell(seen));
      watch.accept(new RegistryStatus(state.jobs().size() - waiting(state), waiting(state)));
    } else if (message instanceof NodeReachable hint && !hint.reachable()) {
      Coordinator.NodeLost lost = new Coordinator.NodeLost(hint.node());
      coordinators.values().forEach(coordinator -> coordinator.tell(lost));
    } else if (message instanceof Submit submit) {
      onSubmit(state, submit);
    } else if (message instanceof KillJob kill) {
      return onKill(state, kill);
    } else if (message instanceof AskJob ask) {
      onAsk(state, ask);
    } else if (message instanceof AskTimeline ask) {
      long ended = state.ended(ask.job()).map(JobStatus::endedMillis).orElse(0L);
      history.tell(new AttemptHistory.Show(ask, ended));
    } else if (message instanceof ListJobs list) {
      network.send(list.replyTo(), new Jobs(list.id(), standing.all(state)));
    }
    return Effect().none();
  }

  // ---- jobs that come

  private void onSubmit(RegistryState state, Submit submit) {
    String job = submit.job();
    if (state.jobs().containsKey(job) || state.ended(job).isPresent()) {
      answer(state, submit, job);
    } else if (planning.contains(job)) {
      refuse(submit, true, PLANNING);
    } else if (waiting(state) + planning.size() >= settings.limits().waitingJobs()) {
      refuse(submit, true, "too many jobs wait already");
    } else {
      planning.add(job);
      context.pipeToSelf(
          JobPlan.of(
              job,
              VersionMark.remove(submit.spec()),
              files,
              settings.limits(),
              new InputPlan.Workers(workers.slots(), workers.anyIsOld())),
          (plan, failure) -> new Planned(submit, plan, failure));
    }
  }

  private static int waiting(RegistryState state) {
    return (int) state.jobs().values().stream().filter(RegisteredJob::waits).count();
  }

  private Effect<OfRegistry, RegistryState> onPlanned(RegistryState state, Planned planned) {
    Submit submit = planned.submit();
    planning.remove(submit.job());
    String output = submit.spec().outputFolder();
    if (state.jobs().containsKey(submit.job()) || state.ended(submit.job()).isPresent()) {
      answer(state, submit, submit.job()); // planned twice, before and after a restart
    } else if (planned.failure() != null) {
      boolean lasting = JobFilesException.isLasting(planned.failure());
      refuse(submit, !lasting, JobFilesException.text(planned.failure()));
      if (lasting) {
        files.delete(JobPaths.folder(submit.job())); // its jar
      }
    } else if (!planned.plan().refusal().isEmpty()) {
      refuse(submit, false, planned.plan().refusal());
      files.delete(JobPaths.folder(submit.job()));
    } else if (state.jobs().values().stream()
        .anyMatch(job -> job.accepted().spec().outputFolder().equals(output))) {
      refuse(submit, false, "another job writes to " + output);
      files.delete(JobPaths.folder(submit.job()));
    } else {
      return accept(state, submit, planned.plan());
    }
    return Effect().none();
  }

  private Effect<OfRegistry, RegistryState> accept(
      RegistryState state, Submit submit, JobPlan plan) {
    JobAccepted accepted =
        AcceptedJobs.of(
            submit.job(), plan.spec(), plan.splits(), clock.wallMillis(), workers.allAreCurrent());
    long bytes = AcceptedJobs.bytes(accepted);
    if (bytes > AcceptedJobs.MOST_BYTES) {
      refuse(
          submit,
          false,
          "the list of the job's splits is too long to store: take fewer files, or shorter paths");
      files.delete(JobPaths.folder(submit.job()));
      return Effect().none();
    }
    long others =
        state.jobs().values().stream().mapToLong(job -> AcceptedJobs.bytes(job.accepted())).sum();
    if (others + bytes > AcceptedJobs.MOST_BYTES_OF_ALL) {
      refuse(submit, true, "too many large jobs wait already");
      return Effect().none();
    }
    return Effect()
        .persist(start(state, accepted))
        .thenRun(
            after -> {
              spawnMissing(after);
              answer(after, submit, submit.job());
            });
  }

  /** The new job, and its start if there is a coordinator for it. */
  private List<OfRegistry> start(RegistryState state, JobAccepted accepted) {
    List<OfRegistry> events = new ArrayList<>(List.of(accepted));
    if (waiting(state) == 0) {
      state
          .freeCoordinator(settings.limits().jobsAtOnce(), accepted)
          .ifPresent(number -> events.add(new JobStarted(accepted.job(), number)));
    }
    return events;
  }

  private void refuse(ClientRequest request, boolean again, String text) {
    network.send(request.replyTo(), new Refused(request.id(), again, text));
  }

  // ---- coordinators

  private Effect<OfRegistry, RegistryState> onRecovered(RegistryState state) {
    spawnMissing(state);
    context.getSelf().tell(TidyUp.INSTANCE);
    return startNext(state);
  }

  private void spawnMissing(RegistryState state) {
    for (RegisteredJob job : state.jobs().values()) {
      if (!job.waits() && !coordinators.containsKey(job.coordinator())) {
        coordinators.put(job.coordinator(), spawn(job));
      }
    }
  }

  private ActorRef<Coordinator.Command> spawn(RegisteredJob job) {
    JobAccepted accepted = job.accepted();
    ActorRef<Coordinator.Command> coordinator =
        context.spawn(
            Coordinator.create(
                new CoordinatorSetup(
                    job.coordinator(),
                    accepted.job(),
                    accepted.spec(),
                    AcceptedJobs.splits(accepted),
                    accepted.format(),
                    accepted.millis(),
                    settings,
                    clock,
                    network,
                    files,
                    standings,
                    AttemptHistory.listener(history, clock))),
            "coordinator-" + job.coordinator() + "-" + spawned++);
    context.watchWith(coordinator, new CoordinatorStopped(job.coordinator(), coordinator));
    // The job need not wait for the workers' next reports.
    workers
        .heardWithin(settings.heartbeatInterval().multipliedBy(2))
        .forEach(report -> coordinator.tell(new Coordinator.Seen(report)));
    return coordinator;
  }

  private Effect<OfRegistry, RegistryState> onStanding(RegistryState state, JobStatus status) {
    RegisteredJob job = state.jobs().get(status.job());
    if (job == null) {
      return Effect().none();
    }
    if (!status.phase().isLast()) {
      standing.put(status);
      if (job.killed()) {
        tell(job, Coordinator.Kill.INSTANCE);
      }
      return Effect().none();
    }
    return Effect()
        .persist(new JobEnded(status.job(), status))
        .thenRun(
            after -> {
              standing.remove(status.job());
              context.getSelf().tell(TidyUp.INSTANCE);
              Optional.ofNullable(coordinators.get(job.coordinator())).ifPresent(context::stop);
            });
  }

  /** There may be no coordinator for a moment, after a restart. */
  private void tell(RegisteredJob job, Coordinator.Command command) {
    Optional.ofNullable(coordinators.get(job.coordinator())).ifPresent(to -> to.tell(command));
  }

  /** Only now can its journal have another writer; unless it has one already, after a restart. */
  private Effect<OfRegistry, RegistryState> onCoordinatorStopped(
      RegistryState state, CoordinatorStopped stopped) {
    if (!coordinators.remove(stopped.number(), stopped.coordinator())) {
      return Effect().none();
    }
    spawnMissing(state);
    return startNext(state);
  }

  private Effect<OfRegistry, RegistryState> startNext(RegistryState state) {
    Optional<JobAccepted> next =
        state.jobs().values().stream()
            .filter(RegisteredJob::waits)
            .findFirst()
            .map(RegisteredJob::accepted);
    if (next.isEmpty()) {
      return Effect().none();
    }
    var number = state.freeCoordinator(settings.limits().jobsAtOnce(), next.get());
    if (number.isEmpty()) {
      return Effect().none();
    }
    return Effect()
        .persist(new JobStarted(next.get().job(), number.getAsInt()))
        .thenRun(
            after -> {
              spawnMissing(after);
              context.getSelf().tell(StartNext.INSTANCE);
            });
  }

  /** What jobs that have ended left behind in the file system goes. */
  private Effect<OfRegistry, RegistryState> onTidyUp() {
    context.pipeToSelf(files.names(JobPaths.ROOT), (names, failure) -> new Found(names));
    return Effect().none();
  }

  /** Looks again until nothing is left: a worker may just have been saving something. */
  private Effect<OfRegistry, RegistryState> onFound(RegistryState state, Found found) {
    List<String> left =
        found.names() == null
            ? List.of()
            : found.names().stream().filter(name -> state.ended(name).isPresent()).toList();
    left.forEach(job -> files.delete(JobPaths.folder(job)));
    if (found.names() == null || !left.isEmpty()) {
      context.scheduleOnce(settings.workerTimeout(), context.getSelf(), TidyUp.INSTANCE);
    }
    return Effect().none();
  }

  // ---- what clients ask

  /** Until its coordinator has recovered, a job would look as if it began anew. */
  private void onAsk(RegistryState state, AskJob ask) {
    if (resumed.contains(ask.job())
        && state.jobs().containsKey(ask.job())
        && !standing.has(ask.job())) {
      refuse(ask, true, "the job's coordinator is recovering");
    } else {
      answer(state, ask, ask.job());
    }
  }

  private Effect<OfRegistry, RegistryState> onKill(RegistryState state, KillJob kill) {
    RegisteredJob job = state.jobs().get(kill.job());
    if (job == null || job.killed()) {
      answer(state, kill, kill.job());
      return Effect().none();
    }
    List<OfRegistry> events = new ArrayList<>(List.of(new JobKilled(kill.job())));
    if (job.waits()) {
      events.add(
          new JobEnded(kill.job(), JobStatuses.of(job, JobPhase.FAILED, clock.wallMillis())));
    }
    return Effect()
        .persist(events)
        .thenRun(
            after -> {
              if (!job.waits() && coordinators.containsKey(job.coordinator())) {
                coordinators.get(job.coordinator()).tell(Coordinator.Kill.INSTANCE);
              }
              context.getSelf().tell(TidyUp.INSTANCE);
              context.getSelf().tell(StartNext.INSTANCE);
              answer(after, kill, kill.job());
            });
  }

  private void answer(RegistryState state, ClientRequest request, String job) {
    RegisteredJob registered = state.jobs().get(job);
    if (registered != null) {
      network.send(request.replyTo(), new Job(request.id(), standing.of(registered)));
    } else {
      state
          .ended(job)
          .ifPresentOrElse(
              ended -> network.send(request.replyTo(), new Job(request.id(), ended)),
              () -> refuse(request, false, "there is no job " + job));
    }
  }
}
