package dev.troupe.mapreduce.registry;

import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.RegistryStatus;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.chain.RegisteredChain;
import dev.troupe.mapreduce.coordinator.Coordinator;
import dev.troupe.mapreduce.key.DoneJob;
import dev.troupe.mapreduce.leftover.Cleaner;
import dev.troupe.mapreduce.migration.Submissions;
import dev.troupe.mapreduce.owner.JobAudit;
import dev.troupe.mapreduce.protocol.MapReduceActors;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobAccepted;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobEnded;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobKilled;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobStarted;
import dev.troupe.mapreduce.protocol.MapReduceEvent.OfRegistry;
import dev.troupe.mapreduce.protocol.MapReduceMessage.AskJob;
import dev.troupe.mapreduce.protocol.MapReduceMessage.AskTimeline;
import dev.troupe.mapreduce.protocol.MapReduceMessage.FromDriver;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Jobs;
import dev.troupe.mapreduce.protocol.MapReduceMessage.KillJob;
import dev.troupe.mapreduce.protocol.MapReduceMessage.ListJobs;
import dev.troupe.mapreduce.protocol.MapReduceMessage.NodeReachable;
import dev.troupe.mapreduce.protocol.MapReduceMessage.ReportSeen;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Submit;
import dev.troupe.mapreduce.protocol.MapReduceMessage.ToRegistry;
import dev.troupe.mapreduce.protocol.MapReduceMessage.WorkerReport;
import dev.troupe.mapreduce.protocol.MastersBehavior;
import dev.troupe.mapreduce.protocol.RegisteredJob;
import dev.troupe.mapreduce.protocol.RegistrySnapshot;
import dev.troupe.mapreduce.registry.Admission.Accept;
import dev.troupe.mapreduce.registry.Admission.Decision;
import dev.troupe.mapreduce.registry.Admission.Refuse;
import dev.troupe.mapreduce.share.Offer;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.JobFormat;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import dev.troupe.net.StashGuard;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.audit.AuditEvent;
import dev.troupe.net.audit.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectBuilder;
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

  private record Planned(Submit submit, Optional<DoneJob> done, JobPlan plan, Throwable failure)
      implements Command {}

  private record Standing(JobStatus status) implements Command, StashGuard.Droppable {}

  private record Declined(Offer offer) implements Command, StashGuard.Droppable {}

  private record CoordinatorStopped(int number, ActorRef<Coordinator.Command> coordinator)
      implements Command {}

  private enum Recovered implements Command {
    INSTANCE
  }

  /** The end of a large job may make space for several. */
  private enum StartNext implements Command {
    INSTANCE
  }

  private record ChainAccepted(Submit submit) implements Command {}

  private enum CheckChains implements Command {
    INSTANCE
  }

  private record Cleaning(Cleaner.Step step) implements Command {}

  private static final int SNAPSHOT_EVERY = 100;

  private final MapReduceSettings settings;
  private final NodeClock clock;
  private final Network network;
  private final Consumer<RegistryStatus> watch;
  private final JobStatuses standing = new JobStatuses();
  private final Answers answers;
  private final KnownWorkers workers;
  private final RunningPipelines pipelines;
  private final Admission admission;
  private final Coordinators<Command> coordinators;
  private final Chains chains;
  private final Cleaner<Command> cleaner;
  private final TimerScheduler<Command> timers;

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
    this.watch = watch;
    this.timers = timers;
    this.answers = new Answers(network, standing);
    this.workers = new KnownWorkers(clock, settings);
    this.pipelines = new RunningPipelines(clock);
    this.admission = new Admission(settings.limits(), clock, files, workers);
    this.cleaner =
        new Cleaner<>(
            context, timers, Cleaning::new, settings, clock, files, admission::isPlanning);
    this.chains = new Chains(settings, clock, network, files, workers, standing);
    ActorRef<JobStatus> statuses = context.messageAdapter(JobStatus.class, Standing::new);
    var commands =
        new Coordinators.Commands<Command>(statuses, Declined::new, CoordinatorStopped::new);
    this.coordinators =
        new Coordinators<>(context, commands, settings, clock, network, files, workers);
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
    admission.forgetPlans();
    chains.beginAnew();
    checkChainsLater(state);
    answers.beginAnew(state.started());
    coordinators.beginAnew(state.started());
    cleaner.sweepLater();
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
        .onCommand(CheckChains.class, (state, due) -> onCheckChains(state))
        .onCommand(ChainAccepted.class, this::onChainAccepted)
        .onCommand(Cleaning.class, this::onCleaning)
        .onAnyCommand(() -> Effect().none());
  }

  private Effect<OfRegistry, RegistryState> onDeclined(Declined declined) {
    coordinators.declined(declined.offer());
    return Effect().none();
  }

  private Effect<OfRegistry, RegistryState> onMessage(RegistryState state, ToRegistry message) {
    if (message instanceof WorkerReport report) {
      tellJobs(state, List.of(report));
      workers.take(report);
      coordinators.passOn(report);
      coordinators.preempt(standing);
      watch.accept(new RegistryStatus(state.jobs().size() - state.waiting(), state.waiting()));
    } else if (message instanceof NodeReachable hint && !hint.reachable()) {
      coordinators.tellAll(new Coordinator.NodeLost(hint.node()));
    } else if (message instanceof Submit step && !CommandRules.maySubmit(state, step.job())) {
      answers.refuse(step, false, ChainJob.STALE);
    } else if (message instanceof Submit submit) {
      onSubmit(state, Submissions.unmarked(submit));
    } else if (message instanceof KillJob kill) {
      return onKill(state, kill);
    } else if (message instanceof FromDriver from) {
      return onDriver(state, from);
    } else if (message instanceof AskJob ask) {
      answers.toAsk(state, ask);
    } else if (message instanceof AskTimeline ask) {
      long ended = state.ended(ask.job()).map(JobStatus::endedMillis).orElse(0L);
      coordinators.showTimeline(ask, ended);
    } else if (message instanceof ListJobs list) {
      network.send(list.replyTo(), new Jobs(list.id(), standing.all(state)));
    }
    return Effect().none();
  }

  /** Answers these reports with the jobs and pipelines that have not ended. */
  private void tellJobs(RegistryState state, List<WorkerReport> reports) {
    List<String> ids = new ArrayList<>(state.jobs().keySet());
    ids.addAll(pipelines.ids(state.jobs().values()));
    List<String> all = List.copyOf(ids);
    for (WorkerReport report : reports) {
      network.send(
          report.worker(),
          new ReportSeen(report.incarnation(), report.number(), all, JobFormat.OF_JOBS));
    }
  }

  // ---- jobs that come

  private void onSubmit(RegistryState state, Submit submit) {
    if (state.knows(submit.job())) {
      answers.toKnown(state, submit);
      return;
    }
    Optional<Decision> keyed = Admission.byKey(state, submit);
    Optional<String> later = admission.postpone(state, submit.job());
    Optional<DoneJob> done = Admission.done(state, keyed);
    if (keyed.isPresent() && done.isEmpty()) {
      turnAway(state, submit, keyed.get());
    } else if (later.isPresent()) {
      answers.refuse(submit, true, later.get());
    } else {
      context.pipeToSelf(
          admission.plan(submit, done),
          (plan, failure) -> new Planned(submit, done, plan, failure));
    }
  }

  private Effect<OfRegistry, RegistryState> onPlanned(RegistryState state, Planned planned) {
    Submit submit = planned.submit();
    admission.planEnded(submit.job());
    if (state.knows(submit.job())) {
      answers.toKnown(state, submit); // planned twice, before and after a restart
      return Effect().none();
    }
    Decision decision =
        admission.decide(state, submit, planned.done(), planned.plan(), planned.failure());
    if (!(decision instanceof Accept accept)) {
      turnAway(state, submit, decision);
      return Effect().none();
    }
    JobAccepted accepted = accept.job();
    Runnable audit =
        () -> audit(submit.replyTo(), by -> JobAudit.started(by, submit.job(), submit.spec()));
    if (ChainJob.is(accepted.spec())) {
      return Effect()
          .persist(accepted)
          .thenRun(audit::run)
          .thenRun(after -> context.getSelf().tell(new ChainAccepted(submit)));
    }
    return Effect()
        .persist(admission.events(state, accepted))
        .thenRun(audit::run)
        .thenRun(
            after -> {
              coordinators.spawnMissing(after);
              answers.status(after, submit, submit.job());
            });
  }

  private void turnAway(RegistryState state, Submit submit, Decision decision) {
    if (decision instanceof Refuse refusal) {
      answers.refuse(submit, refusal.again(), refusal.why());
      if (refusal.again()) {
        return;
      }
    } else {
      answers.status(state, submit, ((Admission.Join) decision).job());
    }
    admission.discard(submit);
  }

  // ---- chains

  /** The answer tells whether the chain has a driver, or has to wait for one. */
  private Effect<OfRegistry, RegistryState> onChainAccepted(
      RegistryState state, ChainAccepted chain) {
    return onCheckChains(state)
        .thenRun(after -> answers.status(after, chain.submit(), chain.submit().job()));
  }

  private EffectBuilder<OfRegistry, RegistryState> onCheckChains(RegistryState state) {
    return journal(chains.check(state))
        .thenRun(
            after -> {
              chains.startDrivers(after);
              checkChainsLater(after);
            });
  }

  private void checkChainsLater(RegistryState state) {
    if (!state.chains().isEmpty()) {
      timers.startSingleTimer(CheckChains.INSTANCE, settings.checkInterval());
    }
  }

  private Effect<OfRegistry, RegistryState> onDriver(RegistryState state, FromDriver from) {
    if (chains.mustWait(from)) {
      answers.refuse(from, true, "no worker has reported yet");
      return Effect().none();
    }
    Chains.Outcome outcome = chains.onCall(state, from);
    if (outcome.step().isPresent()) {
      onSubmit(state, outcome.step().get());
      return Effect().none();
    }
    return journal(outcome.events()).thenRun(after -> answers.toDriver(after, from, outcome));
  }

  /** Then acts on the events that kill or end a job or a chain. */
  private EffectBuilder<OfRegistry, RegistryState> journal(List<OfRegistry> events) {
    return events.isEmpty()
        ? Effect().none()
        : Effect().persist(events).thenRun(after -> events.forEach(event -> actOn(after, event)));
  }

  private void actOn(RegistryState state, OfRegistry event) {
    if (event instanceof JobKilled) {
      Optional.ofNullable(state.jobs().get(event.job())).ifPresent(coordinators::kill);
      cleaner.tidyUp();
      context.getSelf().tell(StartNext.INSTANCE);
    } else if (event instanceof JobEnded) {
      answers.tellEnd(state, event.job());
      cleaner.tidyUp();
    } else if (event instanceof JobAccepted) {
      context.getSelf().tell(CheckChains.INSTANCE);
    }
  }

  // ---- coordinators

  private Effect<OfRegistry, RegistryState> onRecovered(RegistryState state) {
    coordinators.spawnMissing(state);
    cleaner.tidyUp();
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
              answers.tellEnd(after, status.job());
              tellJobs(
                  after, workers.reports()); // so their JVMs unload it before the next job comes
              cleaner.tidyUp();
              coordinators.stop(job);
            });
  }

  /** Only now can its journal have another writer. */
  private Effect<OfRegistry, RegistryState> onCoordinatorStopped(
      RegistryState state, CoordinatorStopped stopped) {
    if (!coordinators.forget(stopped.number(), stopped.coordinator())) {
      return Effect().none();
    }
    coordinators.spawnMissing(state);
    return startNext(state);
  }

  private Effect<OfRegistry, RegistryState> startNext(RegistryState state) {
    Optional<JobStarted> next = admission.next(state);
    if (next.isEmpty()) {
      return Effect().none();
    }
    return Effect()
        .persist(next.get())
        .thenRun(
            after -> {
              coordinators.spawnMissing(after);
              context.getSelf().tell(StartNext.INSTANCE);
            });
  }

  private Effect<OfRegistry, RegistryState> onCleaning(RegistryState state, Cleaning cleaning) {
    cleaner.take(state, cleaning.step());
    return Effect().none();
  }

  private Effect<OfRegistry, RegistryState> onKill(RegistryState state, KillJob kill) {
    RegisteredJob job = state.jobs().get(kill.job());
    RegisteredChain chain = state.chains().get(kill.job());
    List<OfRegistry> events =
        chain == null ? CommandRules.kill(state, kill.job()) : chains.kill(state, chain);
    if (job != null && !job.killed()) {
      events = JobStatuses.killing(job, clock.wallMillis());
    }
    if (!events.isEmpty()) {
      audit(kill.replyTo(), by -> JobAudit.killed(by, kill.job()));
    }
    return journal(events).thenRun(after -> answers.status(after, kill, kill.job()));
  }

  /** For the clients of the data port. A node writes the lines of those for whom it asks. */
  private void audit(Address sender, Function<Origin, AuditEvent> event) {
    Audit audit = Audit.get(context.getSystem());
    audit.ofDataPort(sender).map(event).ifPresent(audit::record);
  }
}
