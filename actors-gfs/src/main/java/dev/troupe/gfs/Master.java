package dev.troupe.gfs;

import dev.troupe.net.Address;
import dev.troupe.net.MastersJournal;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.SnapshotFailed;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The master (§2.3). Its operation log is its journal, and its checkpoints are snapshots (§2.6.3),
 * in the plugins of {@link MastersJournal}. It recovers, then it is active: {@link MasterDesk}.
 *
 * <p>It takes a batch at a time from {@link MasterQueue}, which stands before it: so one sync
 * serves all that came while the last one was under way. It lives once; where its journal fails,
 * the queue starts a new one.
 */
public final class Master extends EventSourcedBehavior<Master.Batch, GfsEvent.Batch, MasterState> {

  /**
   * What has come since the last batch.
   *
   * @param tick whether it is time to look after what nobody asks for
   */
  record Batch(List<GfsMessage.ToMaster> messages, boolean tick) {}

  private static final Logger LOG = LoggerFactory.getLogger(Master.class);

  private final GfsSettings settings;
  private final MastersJournal journal;
  private final Network network;
  private final NodeClock clock;
  private final RandomGenerator random;
  private final Address self;
  private final ActorRef<? super MasterQueue.Ready> queue;
  private final MasterState first;
  private MasterDesk desk;

  Master(
      GfsSettings settings,
      MastersJournal journal,
      Network network,
      NodeClock clock,
      RandomGenerator random,
      Address self,
      ActorRef<? super MasterQueue.Ready> queue) {
    super(PersistenceId.ofUniqueId("gfs-master"));
    this.settings = settings;
    this.journal = journal;
    this.network = network;
    this.clock = clock;
    this.random = random;
    this.self = self;
    this.queue = queue;
    this.first = MasterState.begin(random);
  }

  /**
   * The master of a node, to be spawned once in the whole cluster. It is reached through the
   * network as {@link GfsActors#MASTER}.
   */
  public static Behavior<MasterCommand> create(
      GfsSettings settings, Network network, NodeClock clock, RandomGenerator random) {
    return create(settings, network, clock, random, status -> {});
  }

  /**
   * The same.
   *
   * @param watcher is told some times a second how the file system is
   */
  public static Behavior<MasterCommand> create(
      GfsSettings settings,
      Network network,
      NodeClock clock,
      RandomGenerator random,
      Consumer<MasterStatus> watcher) {
    return MasterQueue.create(settings, network, clock, random, watcher);
  }

  @Override
  public String journalPluginId() {
    return journal.journalPluginId();
  }

  @Override
  public String snapshotPluginId() {
    return journal.snapshotPluginId();
  }

  @Override
  public MasterState emptyState() {
    return first;
  }

  @Override
  public CommandHandler<Batch, GfsEvent.Batch, MasterState> commandHandler() {
    return newCommandHandlerBuilder().forAnyState().onAnyCommand(this::onBatch);
  }

  private Effect<GfsEvent.Batch, MasterState> onBatch(MasterState state, Batch batch) {
    MasterTurn turn = new MasterTurn(state, clock.monotonicNanos(), clock.wallMillis());
    for (GfsMessage.ToMaster message : batch.messages()) {
      desk.take(turn, message);
    }
    if (batch.tick()) {
      desk.tick(turn);
    }
    if (turn.changesNothing()) {
      return Effect().none().thenRun(now -> finish(turn, batch.tick()));
    }
    return Effect().persist(turn.batches()).thenRun(now -> finish(turn, batch.tick()));
  }

  private void finish(MasterTurn turn, boolean tick) {
    turn.sendAll(network);
    queue.tell(new MasterQueue.Ready(tick ? desk.status(turn) : null));
  }

  @Override
  public EventHandler<MasterState, GfsEvent.Batch> eventHandler() {
    return MasterState::after;
  }

  @Override
  public SignalHandler<MasterState> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(RecoveryCompleted.instance(), this::onRecovered)
        .onSignal(SnapshotFailed.class, Master::onSnapshotFailed)
        .build();
  }

  private void onRecovered(MasterState state) {
    desk = new MasterDesk(settings, self, random, clock.monotonicNanos());
    queue.tell(new MasterQueue.Ready(null));
  }

  /** The operation log stays as it is, so nothing is lost; but the next start takes longer. */
  private static void onSnapshotFailed(MasterState state, SnapshotFailed failed) {
    LOG.warn(
        "The master's checkpoint is not written; one larger than troupe.kryo.maximum-message-size"
            + " cannot be",
        failed.getFailure());
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(settings.master().snapshotEvents(), 2)
        .withDeleteEventsOnSnapshot();
  }

  @Override
  public SnapshotAdapter<MasterState> snapshotAdapter() {
    return new SnapshotAdapter<>() {
      @Override
      public Object toJournal(MasterState state) {
        return state.checkpoint();
      }

      @Override
      public MasterState fromJournal(Object checkpoint) {
        return MasterState.of((MasterState.Checkpoint) checkpoint);
      }
    };
  }
}
