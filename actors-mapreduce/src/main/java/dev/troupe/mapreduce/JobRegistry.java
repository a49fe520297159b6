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
import dev.troupe.mapreduce.coordinator.Coordinator;
import dev.troupe.mapreduce.leftover.FolderSweep;
import dev.troupe.mapreduce.registry.Admission;
import dev.troupe.mapreduce.registry.Admission.Accept;
import dev.troupe.mapreduce.registry.Admission.Decision;
import dev.troupe.mapreduce.registry.Admission.Refuse;
import dev.troupe.mapreduce.registry.Askers;
import dev.troupe.mapreduce.registry.Coordinators;
import dev.troupe.mapreduce.registry.JobPlan;
import dev.troupe.mapreduce.registry.JobStatuses;
import dev.troupe.mapreduce.registry.KnownWorkers;
import dev.troupe.mapreduce.registry.RunningPipelines;
import dev.troupe.mapreduce.share.Offer;
import dev.troupe.mapreduce.task.JobFormat;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import dev.troupe.net.StashGuard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * Takes jobs, gives each its {@link Coordinator}, and passes on to the coordinators what workers
 * report. It is on one node; jobs that had not ended when that crashed go on when it is back.
 */
public final class JobRegistry
    extends MastersBehavior<JobRegistry.Command, OfRegistry, RegistryState> {

  /** What it is told. */
  public sealed interface Command {}

  private record FromNetwork(ToRegistry message) implements Command, StashGuard.Droppable {
    @Override
    public Class<?> countedAs() {
      return message.getClass();
    }
  }

  private record Planned(Submit submit, JobPlan plan, Throwable failure) implements Command {}

  private record Standing(JobStatus status) implements Command, StashGuard.Droppable {}

  @InternalApi
  public record Declined(Offer offer) implements Command, StashGuard.Droppable {}

  @InternalApi
  public record CoordinatorStopped(int number, ActorRef<Coordinator.Command> coordinator)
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

  /** Looks for what killed commands have left behind. */
  private enum Sweep implements Command {
    INSTANCE
  }

  /** When each folder has last changed; null if the file system has not told. */
  private record Swept(SortedMap<String, Long> changes) implements Command {}

  @InternalApi public static final String KILLED = "killed";

  private static final int SNAPSHOT_EVERY = 100;

  private final MapReduceSettings settings;
  private final NodeClock clock;
  private final Network network;
  private final JobFiles files;
  private final Consumer<RegistryStatus> watch;
  private final JobStatuses standing = new JobStatuses();
  private final Askers askers = new Askers();
  private final KnownWorkers workers;
  private final RunningPipelines pipelines;
  private final Admission admission;
  private final Coordinators coordinators;
  private final FolderSweep sweep;
  private final TimerScheduler<Command> timers;
  private List<String> resumed = List.of();

  private JobRegistry(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      MapReduceSettings settings,
      NodeClock clock,
      Network network,
      JobFiles files,
      Consumer<RegistryStatus> watch) {
    super(context, Command.class, "mapreduce-registry");
    this.settings = settings;
    this.clock = clock;
    this.network = network;
    this.files = files;
    this.watch = watch;
    this.timers = timers;
    this.sweep = new FolderSweep(files, clock, settings.limits().abandonedAfter());
    this.workers = new KnownWorkers(clock, settings);
    this.pipelines = new RunningPipelines(clock);
    this.admission = new Admission(settings.limits(), clock, files, workers);
    ActorRef<JobStatus> statuses = context.messageAdapter(JobStatus.class, Standing::new);
    this.coordinators =
        new Coordinators(context, settings, clock, network, files, workers, statuses);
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
    return Behaviors.withTimers(
        timers ->
            Behaviors.setup(
                context ->
                    new JobRegistry(context, timers, settings, clock, network, files, watch)
                        .guarded()));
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
    return snapshotEvery(SNAPSHOT_EVERY);
  }

  @Override
  public SnapshotAdapter<RegistryState> snapshotAdapter() {
    return snapshots(
        RegistryState::toSnapshot,
        saved -> RegistryState.of((RegistrySnapshot) saved, settings.limits().history()));
  }

  @Override
  public SignalHandler<RegistryState> signalHandler() {
    return signals().onSignal(RecoveryCompleted.class, (state, signal) -> beginAnew(state)).build();
  }

  /** Not with {@link Recovered}: the commands that have waited come first, and may spawn. */
  private void beginAnew(RegistryState state) {
    standing.clear();
    askers.clear();
    admission.forgetPlans();
    resumed = state.jobs().keySet().stream().filter(job -> !state.jobs().get(job).waits()).toList();
    coordinators.beginAnew(resumed);
    timers.startSingleTimer(Sweep.INSTANCE, FolderSweep.INTERVAL);
    context.getSelf().tell(Recovered.INSTANCE);
  }

  @Override
  public CommandHandler<Command, OfRegistry, RegistryState> commandHandler() {
    return releasing(handlers());
  }

  private CommandHandler<Command, OfRegistry, RegistryState> handlers() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Recovered.class, (state, recovered) -> onRecovered(state))
        .onCommand(FromNetwork.class, (state, from) -> onMessage(state, from.message()))
        .onCommand(Planned.class, this::onPlanned)
        .onCommand(Declined.class, this::onDeclined)
        .onCommand(Standing.class, (state, now) -> onStanding(state, now.status()))
        .onCommand(CoordinatorStopped.class, this::onCoordinatorStopped)
        .onCommand(StartNext.class, (state, next) -> startNext(state))
        .onCommand(TidyUp.class, tidyUp -> onTidyUp())
        .onCommand(Found.class, this::onFound)
        .onCommand(Sweep.class, due -> onSweep())
        .onCommand(Swept.class, this::onSwept)
        .onAnyCommand(() -> Effect().none());
  }

  private Effect<OfRegistry, RegistryState> onDeclined(Declined declined) {
    coordinators.declined(declined.offer());
    return Effect().none();
  }

  private Effect<OfRegistry, RegistryState> onMessage(RegistryState state, ToRegistry message) {
    if (message instanceof WorkerReport report) {
      List<String> ids = new ArrayList<>(state.jobs().keySet());
      ids.addAll(pipelines.ids(state.jobs().values()));
      network.send(
          report.worker(),
          new ReportSeen(report.life(), report.number(), List.copyOf(ids), JobFormat.CURRENT));
      workers.take(report);
      coordinators.passOn(report);
      watch.accept(new RegistryStatus(state.jobs().size() - state.waiting(), state.waiting()));
    } else if (message instanceof NodeReachable hint && !hint.reachable()) {
      coordinators.tellAll(new Coordinator.NodeLost(hint.node()));
    } else if (message instanceof Submit submit) {
      onSubmit(state, submit);
    } else if (message instanceof KillJob kill) {
      return onKill(state, kill);
    } else if (message instanceof AskJob ask) {
      onAsk(state, ask);
    } else if (message instanceof AskTimeline ask) {
      long ended = state.ended(ask.job()).map(JobStatus::endedMillis).orElse(0L);
      coordinators.showTimeline(ask, ended);
    } else if (message instanceof ListJobs list) {
      network.send(list.replyTo(), new Jobs(list.id(), standing.all(state)));
    }
    return Effect().none();
  }

  // ---- jobs that come

  private void onSubmit(RegistryState state, Submit submit) {
    if (state.knows(submit.job())) {
      answerKnown(state, submit);
      return;
    }
    Optional<String> later = admission.postpone(state, submit.job());
    if (later.isPresent()) {
      refuse(submit, true, later.get());
    } else {
      context.pipeToSelf(
          admission.plan(submit), (plan, failure) -> new Planned(submit, plan, failure));
    }
  }

  private void answerKnown(RegistryState state, Submit submit) {
    if (state.isRepeat(submit.job(), VersionMark.remove(submit.spec()))) {
      answer(state, submit, submit.job());
    } else {
      refuse(
          submit,
          false,
          "another job has the id %s, so this one was not begun: submit it again, with a new id"
              .formatted(submit.job()));
    }
  }

  private Effect<OfRegistry, RegistryState> onPlanned(RegistryState state, Planned planned) {
    Submit submit = planned.submit();
    admission.planEnded(submit.job());
    if (state.knows(submit.job())) {
      answerKnown(state, submit); // planned twice, before and after a restart
      return Effect().none();
    }
    Decision decision = admission.decide(state, submit, planned.plan(), planned.failure());
    if (decision instanceof Refuse refusal) {
      refuse(submit, refusal.again(), refusal.why());
      if (!refusal.again() && JobPaths.isId(submit.job())) {
        files.delete(JobPaths.folder(submit.job())); // its jar
      }
      return Effect().none();
    }
    JobAccepted accepted = ((Accept) decision).job();
    return Effect()
        .persist(start(state, accepted))
        .thenRun(
            after -> {
              coordinators.spawnMissing(after);
              answer(after, submit, submit.job());
            });
  }

  /** The new job, and its start if there is a coordinator for it. */
  private List<OfRegistry> start(RegistryState state, JobAccepted accepted) {
    List<OfRegistry> events = new ArrayList<>(List.of(accepted));
    if (state.waiting() == 0) {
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
    coordinators.spawnMissing(state);
    context.getSelf().tell(TidyUp.INSTANCE);
    return startNext(state);
  }

  private Effect<OfRegistry, RegistryState> onStanding(RegistryState state, JobStatus status) {
    RegisteredJob job = state.jobs().get(status.job());
    if (job == null) {
      return Effect().none();
    }
    if (!status.phase().isLast()) {
      standing.put(status);
      if (job.killed()) {
        coordinators.kill(job);
      }
      return Effect().none();
    }
    return Effect()
        .persist(new JobEnded(status.job(), status))
        .thenRun(
            after -> {
              standing.remove(status.job());
              pipelines.ended(status);
              tellEnd(after, status.job());
              context.getSelf().tell(TidyUp.INSTANCE);
              coordinators.stop(job);
            });
  }

  /** Only now can its journal have another writer. */
  private Effect<OfRegistry, RegistryState> onCoordinatorStopped(
      RegistryState state, CoordinatorStopped stopped) {
    if (!coordinators.forget(stopped)) {
      return Effect().none();
    }
    coordinators.spawnMissing(state);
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
              coordinators.spawnMissing(after);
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

  private Effect<OfRegistry, RegistryState> onSweep() {
    context.pipeToSelf(sweep.look(), (changes, failure) -> new Swept(changes));
    return Effect().none();
  }

  private Effect<OfRegistry, RegistryState> onSwept(RegistryState state, Swept swept) {
    timers.startSingleTimer(Sweep.INSTANCE, FolderSweep.INTERVAL);
    if (swept.changes() == null) {
      sweep.watchAnew();
      return Effect().none();
    }
    for (String name :
        sweep.abandoned(
            swept.changes(), one -> state.needsFolder(one) || admission.isPlanning(one))) {
      context.getLog().info("Deleting {}, which its command has abandoned", JobPaths.folder(name));
      files.delete(JobPaths.folder(name));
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
    if (state.jobs().containsKey(ask.job())) {
      askers.add(ask);
    }
  }

  private void tellEnd(RegistryState state, String job) {
    askers.take(job).forEach(ask -> answer(state, ask, job));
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
              coordinators.kill(job);
              context.getSelf().tell(TidyUp.INSTANCE);
              context.getSelf().tell(StartNext.INSTANCE);
              answer(after, kill, kill.job());
              if (job.waits()) {
                tellEnd(after, kill.job());
              }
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
