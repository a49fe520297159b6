package dev.troupe.mapreduce.registry;

import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.coordinator.AttemptListener;
import dev.troupe.mapreduce.protocol.MapReduceMessage.AskTimeline;
import dev.troupe.mapreduce.protocol.MapReduceMessage.JobTimeline;
import dev.troupe.mapreduce.protocol.MastersBehavior;
import dev.troupe.mapreduce.protocol.Timeline;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import dev.troupe.net.StashGuard;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectBuilder;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * Remembers when and where attempts ran, for the status page (§4.8). It has a journal of its own,
 * so no job waits for it.
 */
final class AttemptHistory
    extends MastersBehavior<AttemptHistory.Command, AttemptChange, HistoryState> {

  /** What it is told: an {@link AttemptChange}, or one of these. */
  interface Command {}

  /**
   * Answers a client.
   *
   * @param endedMillis when the job ended; 0 if it has not
   */
  record Show(AskTimeline ask, long endedMillis) implements Command, StashGuard.Droppable {}

  /** Writes all changes that have come during the last write. */
  private enum Write implements Command {
    INSTANCE
  }

  private static final int SNAPSHOT_EVERY = 5_000;
  private static final int MAX_IN_A_WRITE = 1_000;

  private final int maxJobs;
  private final NodeClock clock;
  private final Network network;
  private final List<AttemptChange> unwritten = new ArrayList<>();

  private AttemptHistory(
      ActorContext<Command> context, int maxJobs, NodeClock clock, Network network) {
    super(context, Command.class, "mapreduce-history");
    this.maxJobs = maxJobs;
    this.clock = clock;
    this.network = network;
  }

  static Behavior<Command> create(MapReduceSettings settings, NodeClock clock, Network network) {
    int maxJobs = settings.limits().history() + settings.limits().jobsAtOnce();
    return Behaviors.setup(
        context -> new AttemptHistory(context, maxJobs, clock, network).guarded());
  }

  /** The coordinator's end of it. It reads the clock at once, as the history may be behind. */
  static AttemptListener listener(ActorRef<Command> history, NodeClock clock) {
    return (attempt, node, outcome, why) ->
        history.tell(AttemptChange.of(attempt, node, outcome, why, clock.wallMillis()));
  }

  @Override
  public HistoryState emptyState() {
    return new HistoryState(maxJobs);
  }

  @Override
  public EventHandler<HistoryState, AttemptChange> eventHandler() {
    return HistoryState::apply;
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return snapshotEvery(SNAPSHOT_EVERY);
  }

  @Override
  public SnapshotAdapter<HistoryState> snapshotAdapter() {
    return snapshots(
        HistoryState::toSnapshot, saved -> HistoryState.of((HistoryState.Snapshot) saved, maxJobs));
  }

  @Override
  public SignalHandler<HistoryState> signalHandler() {
    // A restart after a failed write may have dropped the order to write.
    return signals()
        .onSignal(
            RecoveryCompleted.class, (state, signal) -> context.getSelf().tell(Write.INSTANCE))
        .build();
  }

  @Override
  public CommandHandler<Command, AttemptChange, HistoryState> commandHandler() {
    return releasing(handlers());
  }

  private CommandHandler<Command, AttemptChange, HistoryState> handlers() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(AttemptChange.class, this::onChange)
        .onCommand(Write.class, write -> write())
        .onCommand(Show.class, this::onShow)
        .build();
  }

  private Effect<AttemptChange, HistoryState> onChange(AttemptChange change) {
    unwritten.add(change);
    if (unwritten.size() == 1) {
      context.getSelf().tell(Write.INSTANCE);
    }
    return unwritten.size() < MAX_IN_A_WRITE ? Effect().none() : write();
  }

  private EffectBuilder<AttemptChange, HistoryState> write() {
    List<AttemptChange> changes = List.copyOf(unwritten);
    unwritten.clear();
    return changes.isEmpty() ? Effect().none() : Effect().persist(changes);
  }

  /** After the write, so that who has seen a job's end sees the end of its attempts too. */
  private Effect<AttemptChange, HistoryState> onShow(Show show) {
    AskTimeline ask = show.ask();
    return write()
        .thenRun(
            (HistoryState state) -> {
              Timeline shown = state.shown(ask.job(), show.endedMillis());
              network.send(ask.replyTo(), new JobTimeline(ask.id(), shown, clock.wallMillis()));
            });
  }
}
