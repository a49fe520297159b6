package dev.troupe.mapreduce;

import dev.troupe.gfs.FileChunk;
import dev.troupe.mapreduce.JobState.Committing;
import dev.troupe.mapreduce.JobState.Ended;
import dev.troupe.mapreduce.JobState.Mapping;
import dev.troupe.mapreduce.JobState.Reducing;
import dev.troupe.mapreduce.JobState.Running;
import dev.troupe.mapreduce.MapReduceEvent.CoordinatorBegan;
import dev.troupe.mapreduce.MapReduceEvent.JobFinished;
import dev.troupe.mapreduce.MapReduceEvent.MapFinished;
import dev.troupe.mapreduce.MapReduceEvent.MapsLost;
import dev.troupe.mapreduce.MapReduceEvent.OfCoordinator;
import dev.troupe.mapreduce.MapReduceEvent.ReduceFinished;
import dev.troupe.mapreduce.MapReduceMessage.WorkerReport;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.net.MastersJournal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.CommandHandlerBuilder;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectBuilder;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The master of one job (§3.2). It handles commands by the job's phase ({@link JobState}). Which
 * tasks are done, and where their output is, is journalled; who runs what, it learns from the
 * workers. So it goes on after its own crash, where the paper's master begins anew.
 */
final class Coordinator extends EventSourcedBehavior<Coordinator.Command, OfCoordinator, JobState> {

  /** What it is told on its own node. */
  sealed interface Command {}

  /** A worker's attempts, of all jobs. */
  record Seen(WorkerReport report) implements Command {}

  /** A node seems to have failed. */
  record NodeLost(String node) implements Command {}

  /** Its owner wants the job to end. */
  enum Kill implements Command {
    INSTANCE
  }

  private enum Begin implements Command {
    INSTANCE
  }

  private enum Check implements Command {
    INSTANCE
  }

  private record Placed(Map<String, List<FileChunk>> chunks) implements Command {}

  /** What a reduce task has written has its place among the job's output, or not. */
  private record PartMoved(AttemptId attempt, SortedMap<String, Long> counters, Throwable failure)
      implements Command {}

  private record OutputMoved(Throwable failure) implements Command {}

  private static final Logger LOG = LoggerFactory.getLogger(Coordinator.class);
  private static final int SNAPSHOT_EVERY = 1_000;

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final CoordinatorSetup setup;
  private final Scheduler scheduler;

  /** Whether this run is journalled; its number keeps its attempts apart from earlier ones. */
  private boolean begun;

  private boolean moving;

  private Coordinator(
      ActorContext<Command> context, TimerScheduler<Command> timers, CoordinatorSetup setup) {
    super(
        PersistenceId.ofUniqueId("mapreduce-coordinator-" + setup.number()),
        JobRegistry.AFTER_FAILED_WRITE);
    this.context = context;
    this.timers = timers;
    this.setup = setup;
    this.scheduler = new Scheduler(setup);
  }

  static Behavior<Command> create(CoordinatorSetup setup) {
    return Behaviors.withTimers(
        timers -> Behaviors.setup(context -> new Coordinator(context, timers, setup)));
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
  public JobState emptyState() {
    return JobState.of(new CoordinatorState(), setup);
  }

  @Override
  public EventHandler<JobState, OfCoordinator> eventHandler() {
    return (state, event) -> state.after(event, setup);
  }

  @Override
  public SignalHandler<JobState> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(
            RecoveryCompleted.class,
            (state, signal) -> {
              begun = false;
              moving = false;
              // Here, as a restart after a failure of the journal ends all timers.
              timers.startTimerWithFixedDelay(Check.INSTANCE, setup.settings().checkInterval());
              context.getSelf().tell(Begin.INSTANCE);
            })
        .build();
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(SNAPSHOT_EVERY, 1).withDeleteEventsOnSnapshot();
  }

  @Override
  public SnapshotAdapter<JobState> snapshotAdapter() {
    return new SnapshotAdapter<>() {
      @Override
      public Object toJournal(JobState state) {
        return state.progress.toSnapshot();
      }

      @Override
      public JobState fromJournal(Object from) {
        return JobState.of(CoordinatorState.of((CoordinatorSnapshot) from), setup);
      }
    };
  }

  @Override
  public CommandHandler<Command, OfCoordinator, JobState> commandHandler() {
    // The first handler that matches takes the command.
    CommandHandlerBuilder<Command, OfCoordinator, JobState> handlers = newCommandHandlerBuilder();
    handlers.forAnyState().onCommand(Begin.class, (state, begin) -> onBegin(state));
    handlers.forState(state -> !begun).onAnyCommand(this::ignore);

    handlers.forStateType(Mapping.class).onCommand(Kill.class, this::onKill);
    handlers.forStateType(Reducing.class).onCommand(Kill.class, this::onKill);
    handlers
        .forStateType(Committing.class)
        .onCommand(OutputMoved.class, this::onOutputMoved)
        .onCommand(Kill.class, this::ignore); // too late: the output may be in its place already
    handlers
        .forStateType(Running.class)
        .onCommand(Placed.class, this::onPlaced)
        .onCommand(Seen.class, this::onSeen)
        .onCommand(NodeLost.class, this::onNodeLost)
        .onCommand(Check.class, this::onCheck)
        .onCommand(PartMoved.class, this::onPartMoved);
    handlers.forStateType(Ended.class).onCommand(Check.class, this::repeatResult);

    handlers.forAnyState().onAnyCommand(this::ignore);
    return handlers.build();
  }

  private Effect<OfCoordinator, JobState> ignore(JobState state, Command command) {
    return Effect().none();
  }

  /** Every change of phase passes here. */
  private EffectBuilder<OfCoordinator, JobState> journal(
      JobState before, List<OfCoordinator> events) {
    return Effect()
        .persist(events)
        .thenRun(
            after -> {
              if (after.getClass() != before.getClass()) {
                LOG.debug(
                    "job {} goes from {} to {}",
                    setup.job(),
                    before.getClass().getSimpleName(),
                    after.getClass().getSimpleName());
              }
            });
  }

  // ---- its own life

  private Effect<OfCoordinator, JobState> onBegin(JobState before) {
    return journal(before, List.of(new CoordinatorBegan(setup.job())))
        .thenRun(
            state -> {
              begun = true;
              scheduler.begin();
              Collection<String> paths =
                  new TreeSet<>(setup.splits().stream().map(Split::path).toList());
              context.pipeToSelf(
                  setup.files().chunks(paths),
                  (chunks, failure) -> new Placed(failure == null ? chunks : Map.of()));
              goOn(state);
            });
  }

  private Effect<OfCoordinator, JobState> onPlaced(Running state, Placed placed) {
    scheduler.placed(placed.chunks());
    goOn(state);
    return Effect().none();
  }

  /** After anything has changed: gives out tasks, or brings the job to its end. */
  private void goOn(JobState state) {
    if (state instanceof Mapping) {
      scheduler.giveOut(state.progress, true);
    } else if (state instanceof Reducing) {
      scheduler.giveOut(state.progress, false);
    } else if (state instanceof Committing && !moving) {
      moving = true;
      context.pipeToSelf(
          setup.files().move(JobPaths.output(setup.job()), setup.spec().outputFolder(), false),
          (done, failure) -> new OutputMoved(failure));
    }
  }

  // ---- workers

  private Effect<OfCoordinator, JobState> onSeen(Running state, Seen seen) {
    ReportReader reader = new ReportReader(setup, state.progress, scheduler);
    reader.read(seen.report());
    return persist(
        state,
        reader.events(),
        () -> {
          reader.answer();
          reader.written().forEach(this::movePart);
        });
  }

  private Effect<OfCoordinator, JobState> persist(
      Running before, List<OfCoordinator> events, Runnable then) {
    if (events.isEmpty()) {
      then.run();
      goOn(before);
      return Effect().none();
    }
    return journal(before, events)
        .thenRun(
            state -> {
              then.run();
              if (state instanceof Ended) {
                over(state);
              }
              goOn(state);
            });
  }

  private Effect<OfCoordinator, JobState> onNodeLost(Running state, NodeLost lost) {
    if (scheduler.isQuiet(lost.node())) {
      scheduler.nodeLost(lost.node());
      goOn(state);
    }
    return Effect().none();
  }

  private Effect<OfCoordinator, JobState> onCheck(Running state, Check check) {
    setup.registry().tell(scheduler.status(state));
    scheduler.silentNodes().forEach(scheduler::nodeLost);
    return lose(state, scheduler.nodesGivenUp());
  }

  /** What workers have done that do not come back is to be done again (§3.3). */
  private Effect<OfCoordinator, JobState> lose(Running state, List<String> nodes) {
    List<Integer> maps =
        state.progress.maps().values().stream()
            .filter(done -> nodes.contains(done.worker().node()))
            .map(MapFinished::map)
            .toList();
    return persist(state, maps.isEmpty() ? List.of() : List.of(new MapsLost(maps)), () -> {});
  }

  // ---- output

  /** The first attempt whose file gets the task's name is the task's (§3.3). */
  private void movePart(AttemptReport ready) {
    AttemptId attempt = ready.id();
    if (scheduler.beginsMove(attempt.task())) {
      context.pipeToSelf(
          setup
              .files()
              .move(
                  JobPaths.draft(attempt),
                  JobPaths.part(setup.job(), attempt.task().number()),
                  true),
          (done, failure) -> new PartMoved(attempt, ready.counters(), failure));
    }
  }

  private Effect<OfCoordinator, JobState> onPartMoved(Running state, PartMoved moved) {
    scheduler.endsMove(moved.attempt().task());
    if (moved.failure() != null) {
      if (JobFilesException.isLasting(moved.failure())) {
        scheduler.partLost(moved.attempt());
      }
      return Effect().none(); // else again with the worker's next report
    }
    int reduce = moved.attempt().task().number();
    return journal(state, List.of(new ReduceFinished(reduce, moved.counters())))
        .thenRun(
            after -> {
              scheduler.finished(moved.attempt());
              goOn(after);
            });
  }

  private Effect<OfCoordinator, JobState> onOutputMoved(Committing state, OutputMoved moved) {
    moving = false;
    if (moved.failure() == null) {
      return finish(state, "");
    }
    return JobFilesException.isLasting(moved.failure())
        ? finish(state, "the result cannot be put in its place: " + moved.failure().getMessage())
        : Effect().none(); // again with the next check
  }

  private Effect<OfCoordinator, JobState> onKill(Running state, Kill kill) {
    return finish(state, JobRegistry.KILLED);
  }

  private Effect<OfCoordinator, JobState> finish(Running state, String error) {
    return journal(state, List.of(new JobFinished(error, setup.clock().wallMillis())))
        .thenRun(this::over);
  }

  private Effect<OfCoordinator, JobState> repeatResult(Ended state, Check check) {
    setup.registry().tell(scheduler.status(state));
    return Effect().none();
  }

  private void over(JobState state) {
    scheduler.stopAll();
    setup.registry().tell(scheduler.status(state));
  }
}
