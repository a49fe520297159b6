package dev.troupe.mapreduce.coordinator;

import dev.troupe.gfs.GfsException;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.commit.CommitNotes;
import dev.troupe.mapreduce.coordinator.JobState.Committing;
import dev.troupe.mapreduce.coordinator.JobState.Ended;
import dev.troupe.mapreduce.coordinator.JobState.Idle;
import dev.troupe.mapreduce.coordinator.JobState.Mapping;
import dev.troupe.mapreduce.coordinator.JobState.Reducing;
import dev.troupe.mapreduce.coordinator.JobState.Running;
import dev.troupe.mapreduce.coordinator.ReportReader.Draft;
import dev.troupe.mapreduce.migration.FirstRun;
import dev.troupe.mapreduce.migration.RestartedJobs;
import dev.troupe.mapreduce.owner.OwnedJobRules;
import dev.troupe.mapreduce.protocol.AttemptOutcome;
import dev.troupe.mapreduce.protocol.JobSnapshot;
import dev.troupe.mapreduce.protocol.MapReduceEvent.CoordinatorBegan;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobFinished;
import dev.troupe.mapreduce.protocol.MapReduceEvent.OfCoordinator;
import dev.troupe.mapreduce.protocol.MapReduceMessage.WorkerReport;
import dev.troupe.mapreduce.protocol.MastersBehavior;
import dev.troupe.mapreduce.share.Offer;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.storage.OutputCommit;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.JobFormat;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.StashGuard;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.CommandHandlerBuilder;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectBuilder;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The master of one job (§3.2). It handles commands by the job's phase ({@link JobState}). Which
 * tasks are done, and where their output is, is journalled; who runs what, it learns from the
 * workers. So it goes on after its own crash, where the paper's master begins anew.
 */
public final class Coordinator
    extends MastersBehavior<Coordinator.Command, OfCoordinator, JobState> {

  /** What it is told on its own node. */
  public sealed interface Command {}

  /** A worker's attempts, of all jobs. */
  public record Seen(WorkerReport report) implements Command, StashGuard.Droppable {}

  public record Offered(Offer offer) implements Command, StashGuard.Droppable {}

  /** A node seems to have failed. */
  public record NodeLost(String node) implements Command, StashGuard.Droppable {}

  /** Its owner wants the job to end. */
  public enum Kill implements Command {
    INSTANCE
  }

  /** A user has waited too long for a slot, so the youngest of these attempts is to stop. */
  public record GiveWay(List<AttemptId> among) implements Command, StashGuard.Droppable {}

  /** Begins a run, with the events that stand of a restarted job. */
  private record Begin(List<OfCoordinator> inherited) implements Command {}

  private enum Check implements Command {
    INSTANCE
  }

  /** Comes after the reports that wait in the mailbox, so that all of them share one write. */
  private enum ReadReports implements Command {
    INSTANCE
  }

  /** Where the input is, as far as the file system has told it when asked for the n-th time. */
  private record Placed(int asked, Locality locality, boolean whole) implements Command {}

  private record LocateAgain(int asked) implements Command {}

  /** What a task has written has its place among the job's output, or not. */
  private record PartMoved(Draft draft, Throwable failure) implements Command {}

  private record OutputMoved(Map<String, Long> notes, Throwable failure) implements Command {}

  /** Users configure this logger by the name that the README gives. */
  private static final Logger LOG = LoggerFactory.getLogger("dev.troupe.mapreduce.Coordinator");

  private static final int MIN_EVENTS_BETWEEN_SNAPSHOTS = 1_000;

  /** A snapshot grows with the job, so a large job must not take more of them. */
  private static final int SNAPSHOTS_OF_A_LARGE_JOB = 8;

  private final TimerScheduler<Command> timers;
  private final Setup setup;

  /** Null until this run is journalled; its number keeps its attempts apart from earlier ones. */
  private Scheduler scheduler;

  private boolean willRead;
  private boolean moving;
  private Map<String, Long> commitNotes = Map.of();

  private Coordinator(ActorContext<Command> context, TimerScheduler<Command> timers, Setup setup) {
    super(context, Command.class, persistenceId(setup));
    this.timers = timers;
    this.setup = setup;
  }

  private static String persistenceId(Setup setup) {
    return "mapreduce-coordinator-" + setup.number() + "-format-" + JobFormat.OF_JOBS;
  }

  public static Behavior<Command> create(Setup setup) {
    return Behaviors.withTimers(
        timers -> Behaviors.setup(context -> new Coordinator(context, timers, setup).guarded()));
  }

  @Override
  public JobState emptyState() {
    return JobState.of(new State(), setup);
  }

  @Override
  public EventHandler<JobState, OfCoordinator> eventHandler() {
    return (state, event) -> state.after(event, setup);
  }

  @Override
  public SignalHandler<JobState> signalHandler() {
    return signals()
        .onSignal(
            RecoveryCompleted.class,
            (state, signal) -> {
              scheduler = null;
              willRead = false;
              moving = false;
              // Here, as a restart after a failure of the journal ends all timers.
              timers.startTimerWithFixedDelay(Check.INSTANCE, setup.settings().checkInterval());
              begin(state);
            })
        .build();
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    int events =
        Math.max(MIN_EVENTS_BETWEEN_SNAPSHOTS, setup.splits().size() / SNAPSHOTS_OF_A_LARGE_JOB);
    return snapshotEvery(events);
  }

  @Override
  public SnapshotAdapter<JobState> snapshotAdapter() {
    return snapshots(
        state -> state.progress.toSnapshot(),
        saved -> JobState.of(State.of((JobSnapshot) saved), setup));
  }

  @Override
  public CommandHandler<Command, OfCoordinator, JobState> commandHandler() {
    // The first handler that matches takes the command.
    CommandHandlerBuilder<Command, OfCoordinator, JobState> handlers = newCommandHandlerBuilder();
    handlers.forAnyState().onCommand(Begin.class, this::onBegin);
    handlers
        .forState(state -> scheduler == null)
        .onCommand(Seen.class, this::postpone)
        .onCommand(Offered.class, this::postpone)
        .onAnyCommand(this::ignore);

    handlers.forStateType(Mapping.class).onCommand(Kill.class, this::onKill);
    handlers.forStateType(Reducing.class).onCommand(Kill.class, this::onKill);
    handlers
        .forStateType(Committing.class)
        .onCommand(OutputMoved.class, this::onOutputMoved)
        .onCommand(Kill.class, this::ignore); // too late: the output may be in its place already
    handlers
        .forStateType(Running.class)
        .onCommand(Placed.class, this::onPlaced)
        .onCommand(LocateAgain.class, this::onLocateAgain)
        .onCommand(Seen.class, this::onSeen)
        .onCommand(Offered.class, this::onOffered)
        .onCommand(GiveWay.class, this::onGiveWay)
        .onCommand(ReadReports.class, this::onReadReports)
        .onCommand(NodeLost.class, this::onNodeLost)
        .onCommand(Check.class, this::onCheck)
        .onCommand(PartMoved.class, this::onPartMoved);
    handlers.forStateType(Ended.class).onCommand(Check.class, this::repeatResult);

    handlers.forAnyState().onAnyCommand(this::ignore);
    return releasing(handlers.build());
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

  private void begin(JobState state) {
    ActorRef<Command> self = context.getSelf();
    if (state instanceof Idle && RestartedJobs.is(setup.spec())) {
      context.spawnAnonymous(
          FirstRun.read(
              setup.number(),
              setup.job(),
              setup.spec().reducers(),
              events -> self.tell(new Begin(events))));
    } else {
      self.tell(new Begin(List.of()));
    }
  }

  private Effect<OfCoordinator, JobState> onBegin(JobState before, Begin begin) {
    List<OfCoordinator> events = new ArrayList<>(begin.inherited());
    events.add(0, new CoordinatorBegan(setup.job()));
    return journal(before, events)
        .thenRun(
            state -> {
              scheduler = new Scheduler(setup, state.progress);
              locate(1);
              goOn(state);
            })
        .thenUnstashAll();
  }

  private void locate(int asked) {
    Collection<String> paths = new TreeSet<>(setup.splits().stream().map(Split::path).toList());
    context.pipeToSelf(
        setup.files().chunks(paths),
        (chunks, failure) ->
            failure == null
                ? new Placed(asked, Locality.of(setup.splits(), chunks), Locality.isWhole(chunks))
                : new Placed(asked, Locality.NONE, false));
  }

  private Effect<OfCoordinator, JobState> onPlaced(Running state, Placed placed) {
    if (placed.asked() == 1 || placed.locality() != Locality.NONE) {
      scheduler.placed(placed.locality());
    }
    Rules.locateAgain(placed.asked(), placed.whole(), state.progress.incarnations() > 0)
        .ifPresent(
            pause ->
                timers.startSingleTimer(
                    LocateAgain.class, new LocateAgain(placed.asked() + 1), pause));
    goOn(state);
    return Effect().none();
  }

  private Effect<OfCoordinator, JobState> onLocateAgain(Running state, LocateAgain again) {
    locate(again.asked());
    return Effect().none();
  }

  /** After anything has changed: gives out tasks, or brings the job to its end. */
  private void goOn(JobState state) {
    if (state instanceof Mapping) {
      scheduler.giveOutWhileMapping();
    } else if (state instanceof Reducing) {
      scheduler.giveOutWhileReducing();
    } else if (state instanceof Committing && !moving) {
      moving = true;
      context.pipeToSelf(moveOutput(state), OutputMoved::new);
    }
    scheduler.declineUnused(state instanceof Mapping ? TaskId.Kind.MAP : TaskId.Kind.REDUCE);
  }

  // ---- workers

  private Effect<OfCoordinator, JobState> onSeen(Running state, Seen seen) {
    scheduler.take(seen.report());
    readSoon();
    return Effect().none();
  }

  private Effect<OfCoordinator, JobState> onOffered(Running state, Offered offered) {
    if (scheduler.take(offered.offer())) {
      goOn(state);
    }
    return Effect().none();
  }

  private Effect<OfCoordinator, JobState> onGiveWay(Running state, GiveWay order) {
    scheduler.giveWay(order.among());
    return Effect().none();
  }

  private void readSoon() {
    if (!willRead && scheduler.hasUnread()) {
      willRead = true;
      context.getSelf().tell(ReadReports.INSTANCE);
    }
  }

  private Effect<OfCoordinator, JobState> onReadReports(Running state, ReadReports read) {
    willRead = false;
    ReportReader reader = reader(state);
    reader.readReports();
    readSoon();
    if (!reader.events().isEmpty()) {
      goOn(state); // an order promises nothing, so a free slot need not wait for the write
    }
    return carryOut(state, reader);
  }

  private ReportReader reader(Running state) {
    return new ReportReader(setup, state.progress, scheduler);
  }

  private Effect<OfCoordinator, JobState> carryOut(Running before, ReportReader reader) {
    List<OfCoordinator> events = reader.events();
    EffectBuilder<OfCoordinator, JobState> write =
        events.isEmpty() ? Effect().none() : journal(before, events);
    return write.thenRun(
        state -> {
          reader.answer();
          reader.written().forEach(this::movePart);
          if (state instanceof Ended) {
            over(state);
          }
          goOn(state);
        });
  }

  private Effect<OfCoordinator, JobState> onNodeLost(Running state, NodeLost lost) {
    scheduler.suspect(lost.node());
    goOn(state);
    return Effect().none();
  }

  private Effect<OfCoordinator, JobState> onCheck(Running state, Check check) {
    tellStatus(state);
    Optional<String> lostRight = setup.files().owner(setup.job()).flatMap(OwnedJobRules::lostRight);
    if (lostRight.isPresent() && !(state instanceof Committing)) {
      return finish(state, lostRight.get());
    }
    Optional<String> noSpace = scheduler.checkSpace();
    if (noSpace.isPresent() && !(state instanceof Committing)) {
      return finish(state, noSpace.get());
    }
    ReportReader reader = reader(state);
    reader.givenUp(scheduler.checkWorkers());
    scheduler.checkAttempts(state instanceof Mapping ? TaskId.Kind.MAP : TaskId.Kind.REDUCE);
    return carryOut(state, reader);
  }

  // ---- output

  /** The first attempt whose file gets the task's name is the task's (§3.3). */
  private void movePart(Draft draft) {
    AttemptId attempt = draft.attempt().id();
    if (scheduler.beginsMove(attempt.task())) {
      context.pipeToSelf(
          commit().commitTask(attempt, draft.attempt().counters()),
          (done, failure) -> new PartMoved(draft, failure));
    }
  }

  private Effect<OfCoordinator, JobState> onPartMoved(Running state, PartMoved moved) {
    AttemptId attempt = moved.draft().attempt().id();
    scheduler.endsMove(attempt.task());
    if (GfsException.isOverQuota(moved.failure())) {
      return finish(
          state, "no room for the job's output: " + JobFilesException.text(moved.failure()));
    }
    if (moved.failure() != null) {
      if (JobFilesException.isLasting(moved.failure())) {
        scheduler.failed(attempt, AttemptOutcome.FAILED, "what it has written is not there");
      }
      return Effect().none(); // else again with the worker's next report
    }
    ReportReader reader = reader(state);
    reader.moved(moved.draft());
    return carryOut(state, reader);
  }

  private CompletionStage<Map<String, Long>> moveOutput(JobState state) {
    return setup.spec().isMapOnly() && setup.splits().isEmpty()
        ? commit().commitNothing()
        : commit().commitJob(state.progress.counters());
  }

  private OutputCommit commit() {
    return new OutputCommit(setup.files(), setup.job(), setup.spec());
  }

  private Effect<OfCoordinator, JobState> onOutputMoved(Committing state, OutputMoved moved) {
    moving = false;
    if (moved.failure() == null) {
      commitNotes = moved.notes();
      return finish(state, "");
    }
    return JobFilesException.isLasting(moved.failure())
        ? finish(
            state,
            "the result cannot be put in its place: " + JobFilesException.text(moved.failure()))
        : Effect().none(); // again with the next check
  }

  private Effect<OfCoordinator, JobState> onKill(Running state, Kill kill) {
    return finish(state, JobStatus.KILLED);
  }

  private Effect<OfCoordinator, JobState> finish(Running state, String error) {
    return journal(state, List.of(new JobFinished(error, setup.clock().wallMillis())))
        .thenRun(this::over);
  }

  private Effect<OfCoordinator, JobState> repeatResult(Ended state, Check check) {
    tellStatus(state);
    return Effect().none();
  }

  private void over(JobState state) {
    scheduler.stopAll();
    tellStatus(state);
  }

  private void tellStatus(JobState state) {
    setup.registry().tell(CommitNotes.addedTo(scheduler.status(state.phase), commitNotes));
  }
}
