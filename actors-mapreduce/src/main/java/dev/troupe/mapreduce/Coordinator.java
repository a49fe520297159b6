package dev.troupe.mapreduce;

import dev.troupe.gfs.FileChunk;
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
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * The master of one job (§3.2): it is mapping, reducing, done or failed ({@link JobPhase}). Which
 * tasks are done, and where their output is, is journalled; who runs what, it learns from the
 * workers. So it goes on after its own crash, where the paper's master begins anew.
 */
final class Coordinator
    extends EventSourcedBehavior<Coordinator.Command, OfCoordinator, CoordinatorState> {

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

  private static final int SNAPSHOT_EVERY = 1_000;

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final CoordinatorSetup setup;
  private final Scheduler scheduler;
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
  public CoordinatorState emptyState() {
    return new CoordinatorState();
  }

  @Override
  public EventHandler<CoordinatorState, OfCoordinator> eventHandler() {
    return CoordinatorState::apply;
  }

  @Override
  public SignalHandler<CoordinatorState> signalHandler() {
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
  public SnapshotAdapter<CoordinatorState> snapshotAdapter() {
    return new SnapshotAdapter<>() {
      @Override
      public Object toJournal(CoordinatorState state) {
        return state.toSnapshot();
      }

      @Override
      public CoordinatorState fromJournal(Object from) {
        return CoordinatorState.of((CoordinatorSnapshot) from);
      }
    };
  }

  @Override
  public CommandHandler<Command, OfCoordinator, CoordinatorState> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Begin.class, begin -> onBegin())
        .onCommand(Placed.class, this::onPlaced)
        .onCommand(Seen.class, this::onSeen)
        .onCommand(NodeLost.class, this::onNodeLost)
        .onCommand(Check.class, (state, check) -> onCheck(state))
        .onCommand(PartMoved.class, this::onPartMoved)
        .onCommand(OutputMoved.class, this::onOutputMoved)
        .onCommand(Kill.class, (state, kill) -> onKill(state))
        .onAnyCommand(() -> Effect().none());
  }

  // ---- its own life

  private Effect<OfCoordinator, CoordinatorState> onBegin() {
    return Effect()
        .persist(new CoordinatorBegan(setup.job()))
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

  private Effect<OfCoordinator, CoordinatorState> onPlaced(CoordinatorState state, Placed placed) {
    scheduler.placed(placed.chunks());
    goOn(state);
    return Effect().none();
  }

  private boolean isOver(CoordinatorState state) {
    return !begun || state.end() != null;
  }

  private boolean isReduced(CoordinatorState state) {
    return state.reduces().size() == setup.spec().reducers();
  }

  /** After anything has changed: gives out tasks, or brings the job to its end. */
  private void goOn(CoordinatorState state) {
    if (isOver(state)) {
      return;
    }
    if (!isReduced(state)) {
      scheduler.giveOut(state);
    } else if (!moving) {
      moving = true;
      context.pipeToSelf(
          setup.files().move(JobPaths.output(setup.job()), setup.spec().outputFolder(), false),
          (done, failure) -> new OutputMoved(failure));
    }
  }

  // ---- workers

  private Effect<OfCoordinator, CoordinatorState> onSeen(CoordinatorState state, Seen seen) {
    if (isOver(state)) {
      return Effect().none();
    }
    ReportReader reader = new ReportReader(setup, state, scheduler);
    reader.read(seen.report());
    return persist(
        state,
        reader.events(),
        () -> {
          reader.answer();
          reader.written().forEach(this::movePart);
        });
  }

  private Effect<OfCoordinator, CoordinatorState> persist(
      CoordinatorState before, List<OfCoordinator> events, Runnable then) {
    if (events.isEmpty()) {
      then.run();
      goOn(before);
      return Effect().none();
    }
    return Effect()
        .persist(events)
        .thenRun(
            state -> {
              then.run();
              if (state.end() != null) {
                over(state);
              }
              goOn(state);
            });
  }

  private Effect<OfCoordinator, CoordinatorState> onNodeLost(
      CoordinatorState state, NodeLost lost) {
    if (!isOver(state) && scheduler.isQuiet(lost.node())) {
      scheduler.nodeLost(lost.node());
      goOn(state);
    }
    return Effect().none();
  }

  private Effect<OfCoordinator, CoordinatorState> onCheck(CoordinatorState state) {
    if (begun) {
      setup.registry().tell(scheduler.status(state));
    }
    if (isOver(state)) {
      return Effect().none();
    }
    scheduler.silentNodes().forEach(scheduler::nodeLost);
    return lose(state, scheduler.nodesGivenUp());
  }

  /** What workers have done that do not come back is to be done again (§3.3). */
  private Effect<OfCoordinator, CoordinatorState> lose(CoordinatorState state, List<String> nodes) {
    List<Integer> maps =
        state.maps().values().stream()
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

  private Effect<OfCoordinator, CoordinatorState> onPartMoved(
      CoordinatorState state, PartMoved moved) {
    scheduler.endsMove(moved.attempt().task());
    if (isOver(state)) {
      return Effect().none();
    }
    if (moved.failure() != null) {
      if (JobFilesException.isLasting(moved.failure())) {
        scheduler.partLost(moved.attempt());
      }
      return Effect().none(); // else again with the worker's next report
    }
    return Effect()
        .persist(new ReduceFinished(moved.attempt().task().number(), moved.counters()))
        .thenRun(
            after -> {
              scheduler.finished(moved.attempt());
              goOn(after);
            });
  }

  private Effect<OfCoordinator, CoordinatorState> onOutputMoved(
      CoordinatorState state, OutputMoved moved) {
    moving = false;
    if (isOver(state)) {
      return Effect().none();
    }
    if (moved.failure() == null) {
      return finish("");
    }
    return JobFilesException.isLasting(moved.failure())
        ? finish("the result cannot be put in its place: " + moved.failure().getMessage())
        : Effect().none(); // again with the next check
  }

  /** Too late when the output is on its way to its place: it may be there already. */
  private Effect<OfCoordinator, CoordinatorState> onKill(CoordinatorState state) {
    return isOver(state) || isReduced(state) ? Effect().none() : finish(JobRegistry.KILLED);
  }

  private Effect<OfCoordinator, CoordinatorState> finish(String error) {
    return Effect()
        .persist(new JobFinished(error, setup.clock().wallMillis()))
        .thenRun(state -> over(state));
  }

  private void over(CoordinatorState state) {
    scheduler.stopAll();
    setup.registry().tell(scheduler.status(state));
  }
}
