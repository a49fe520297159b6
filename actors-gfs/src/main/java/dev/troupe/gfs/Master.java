package dev.troupe.gfs;

import dev.troupe.gfs.master.ActiveMaster;
import dev.troupe.gfs.master.BatchQueue;
import dev.troupe.gfs.master.Peers;
import dev.troupe.gfs.master.Setup;
import dev.troupe.gfs.master.Upgrade;
import dev.troupe.gfs.master.log.LogPosition;
import dev.troupe.gfs.master.log.OperationLog;
import dev.troupe.gfs.master.log.Standby;
import dev.troupe.gfs.master.metadata.Checkpoint;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.net.Address;
import dev.troupe.net.MastersJournal;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import dev.troupe.net.audit.Audit;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.SnapshotCompleted;
import org.apache.pekko.persistence.typed.SnapshotFailed;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The master (§2.3). Its operation log is its journal (§2.6.3), in the plugins of {@link
 * MastersJournal}. It begins with the state that the {@link Standby} has read, and then it is
 * active: {@link ActiveMaster}. The {@code CheckpointWriter} saves that state beside it.
 *
 * <p>It takes a batch at a time from {@link BatchQueue}, which stands before it: so one sync, or
 * one confirmation of its lead, serves all that came while the last one was under way. It lives
 * once; where its journal fails, the queue starts a new one.
 */
public final class Master extends EventSourcedBehavior<Master.Batch, GfsEvent.Batch, MasterState> {

  /**
   * What has come since the last batch.
   *
   * @param tick whether it is time to look after what nobody asks for
   */
  @InternalApi
  public record Batch(List<GfsMessage.ToMaster> messages, boolean tick) {}

  private static final Logger LOG = LoggerFactory.getLogger(Master.class);

  private final Setup setup;
  private final MastersJournal journal;
  private final Address self;
  private final ActorRef<MasterCommand> queue;
  private ActorContext<Batch> context;
  private ActiveMaster active;
  private Upgrade upgrade;
  private long sinceNanos;

  /** Not Pekko's empty state, which it would keep in the heap for as long as the actor lives. */
  private LogPosition position;

  /** The state after the events that are being written; null during the recovery. */
  private Metadata decided;

  private Master(
      Setup setup,
      MastersJournal journal,
      Address self,
      ActorRef<MasterCommand> queue,
      LogPosition position) {
    super(PersistenceId.ofUniqueId(OperationLog.EVENTS));
    this.setup = setup;
    this.journal = journal;
    this.self = self;
    this.queue = queue;
    this.position = position;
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
    return withOwnStandby(
        new Setup(settings, network, clock, random, watcher, Peers.NONE, Runnable::run),
        Standby.create(settings, random));
  }

  /**
   * The same, in a cluster.
   *
   * @param standby of this node, which outlives its masters
   */
  @InternalApi
  public static Behavior<MasterCommand> create(Setup setup, ActorRef<Standby.Command> standby) {
    return BatchQueue.create(setup, standby, Master::start);
  }

  /** For measurements: on an empty journal, with a state that no log has. */
  static Behavior<MasterCommand> createOn(
      Metadata state,
      GfsSettings settings,
      Network network,
      NodeClock clock,
      RandomGenerator random,
      Consumer<MasterStatus> watcher) {
    return withOwnStandby(
        new Setup(settings, network, clock, random, watcher, Peers.NONE, Runnable::run),
        Standby.create(settings, () -> state));
  }

  @InternalApi
  public static Behavior<MasterCommand> withOwnStandby(
      Setup setup, Behavior<Standby.Command> standby) {
    return Behaviors.setup(context -> create(setup, context.spawn(standby, "standby")));
  }

  private static BatchQueue.Life start(
      Setup setup, ActorContext<MasterCommand> queue, Address self, LogPosition position) {
    MastersJournal journal = MastersJournal.of(queue.getSystem());
    Master master = new Master(setup, journal, self, queue.getSelf(), position);
    ActorRef<Batch> child = queue.spawnAnonymous(master.behavior());
    queue.watch(child);
    return (messages, tick) -> child.tell(new Batch(messages, tick));
  }

  private Behavior<Batch> behavior() {
    return Behaviors.setup(
        given -> {
          context = given;
          return this;
        });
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
    return new MasterState(Metadata.EMPTY);
  }

  @Override
  public CommandHandler<Batch, GfsEvent.Batch, MasterState> commandHandler() {
    return newCommandHandlerBuilder().forAnyState().onAnyCommand(this::onBatch);
  }

  private Effect<GfsEvent.Batch, MasterState> onBatch(Batch batch) {
    NodeClock clock = setup.clock();
    Turn turn = new Turn(position.state(), clock.monotonicNanos(), clock.wallMillis());
    upgrade.look(turn);
    expectChunkServers(turn, batch);
    for (GfsMessage.ToMaster message : batch.messages()) {
      if (upgrade.admits(turn, message)) {
        active.take(turn, message);
      }
    }
    if (batch.tick()) {
      active.tick(turn);
    }
    active.goOn(turn);
    MasterStatus status = batch.tick() ? active.status(turn) : null;
    if (!turn.changesNothing()) {
      // The journal refuses the writes of a replaced master, which is as good as a confirmation.
      decided = turn.state();
      return Effect().persist(turn.batches()).thenRun(now -> finish(turn, status, position));
    }
    LogPosition unchanged = position;
    if (turn.sendsNothing()) {
      finish(turn, status, unchanged);
    } else {
      setup.whenConfirmed().execute(() -> finish(turn, status, unchanged));
    }
    return Effect().none();
  }

  /** The cluster's hints come only now and then, and a new master's first lease may be sooner. */
  private void expectChunkServers(Turn turn, Batch batch) {
    if (turn.nanos() - sinceNanos < setup.settings().master().missingAfter().toNanos()
        && batch.messages().stream().anyMatch(GfsMessage.AskLease.class::isInstance)) {
      for (String node : setup.peers().expected()) {
        active.take(turn, new GfsMessage.NodeReachable(node, true));
      }
    }
  }

  /** May run on the thread that confirms, so it touches nothing that changes. */
  private void finish(Turn turn, MasterStatus status, LogPosition reached) {
    try {
      turn.sendAll(setup.network());
    } finally {
      queue.tell(new BatchQueue.Ready(status, reached));
    }
  }

  @Override
  public EventHandler<MasterState, GfsEvent.Batch> eventHandler() {
    return (state, event) -> new MasterState(onEvent(event, lastSequenceNumber(context)));
  }

  /** An event is applied once: by the standby, or when it is decided, or else here. */
  private Metadata onEvent(GfsEvent.Batch event, long sequence) {
    if (decided != null) {
      position = new LogPosition(decided, sequence);
    } else if (sequence > position.sequence()) {
      position = position.after(event, sequence);
    }
    return position.state();
  }

  @Override
  public SignalHandler<MasterState> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(RecoveryCompleted.instance(), state -> onRecovered())
        .onSignal(
            SnapshotCompleted.class, (state, done) -> queue.tell(new BatchQueue.Marked(position)))
        .onSignal(SnapshotFailed.class, Master::onSnapshotFailed)
        .build();
  }

  private void onRecovered() {
    position.require(lastSequenceNumber(context));
    long nanos = setup.clock().monotonicNanos();
    Audit audit = Audit.get(context.getSystem());
    active = new ActiveMaster(setup.settings(), setup.peers(), self, setup.random(), audit, nanos);
    sinceNanos = nanos;
    upgrade = new Upgrade(setup.settings(), setup.peers(), nanos);
    queue.tell(new BatchQueue.Ready(null, position));
  }

  /** The operation log stays as it is, so nothing is lost; but the next start takes longer. */
  private static void onSnapshotFailed(MasterState state, SnapshotFailed failed) {
    LOG.warn("The master's checkpoint is not written", failed.getFailure());
  }

  @Override
  public boolean shouldSnapshot(MasterState state, GfsEvent.Batch event, long sequence) {
    return sequence % setup.settings().master().snapshotEvents() == 0;
  }

  @Override
  public SnapshotAdapter<MasterState> snapshotAdapter() {
    return new SnapshotAdapter<>() {
      @Override
      public Object toJournal(MasterState state) {
        return new Checkpoint.Mark();
      }

      @Override
      public MasterState fromJournal(Object snapshot) {
        return new MasterState(position.state());
      }
    };
  }
}
