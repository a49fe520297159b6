package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.MasterCommand;
import dev.troupe.gfs.MasterStatus;
import dev.troupe.gfs.master.log.LogPosition;
import dev.troupe.gfs.master.log.OperationLog;
import dev.troupe.gfs.master.log.Standby;
import dev.troupe.gfs.master.metadata.Checkpoint;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.net.Address;
import dev.troupe.net.MastersJournal;
import dev.troupe.net.NodeClock;
import dev.troupe.net.audit.Audit;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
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
 * The event-sourced child of the master (§2.3). Its journal is the operation log (§2.6.3), in the
 * plugins of {@link MastersJournal}. It begins with the metadata that the {@link Standby} has read,
 * and takes one batch at a time. So one sync, or one confirmation of its lead, serves all that came
 * while the last batch was under way. It stops if its journal fails.
 */
final class MasterActor
    extends EventSourcedBehavior<MasterActor.Batch, GfsEvent.Batch, DurableState> {

  /**
   * What has come since the last batch.
   *
   * @param tick whether it is time to look after what nobody asks for
   */
  record Batch(List<GfsMessage.ToMaster> messages, boolean tick) {}

  private static final Logger LOG = LoggerFactory.getLogger(MasterActor.class);

  private final Setup setup;
  private final MastersJournal journal;
  private final Address self;
  private final ActorRef<MasterCommand> parent;
  private final ActorContext<Batch> context;
  private final DurableState initial;

  /** Null until the recovery has ended. */
  private VolatileState active;

  private long sinceNanos;

  private MasterActor(
      ActorContext<Batch> context,
      Setup setup,
      Address self,
      ActorRef<MasterCommand> parent,
      LogPosition position) {
    super(PersistenceId.ofUniqueId(OperationLog.EVENTS));
    this.setup = setup;
    this.context = context;
    this.journal = MastersJournal.of(context.getSystem());
    this.self = self;
    this.parent = parent;
    this.initial = new DurableState(position);
  }

  static Behavior<Batch> create(
      Setup setup, Address self, ActorRef<MasterCommand> parent, LogPosition position) {
    return Behaviors.setup(context -> new MasterActor(context, setup, self, parent, position));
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
  public DurableState emptyState() {
    return initial;
  }

  @Override
  public CommandHandler<Batch, GfsEvent.Batch, DurableState> commandHandler() {
    return this::onBatch;
  }

  private Effect<GfsEvent.Batch, DurableState> onBatch(DurableState state, Batch batch) {
    NodeClock clock = setup.clock();
    Turn turn = new Turn(state.position().state(), clock.monotonicNanos(), clock.wallMillis());

    expectChunkServers(turn, batch);
    for (GfsMessage.ToMaster message : batch.messages()) {
      active.take(turn, message);
    }
    if (batch.tick()) {
      active.tick(turn);
    }
    active.goOn(turn);
    MasterStatus status = batch.tick() ? active.status(turn) : null;
    if (!turn.changesNothing()) {
      // The journal refuses the writes of a replaced master, which is as good as a confirmation.
      state.expect(turn.state());
      return Effect().persist(turn.batches()).thenRun(now -> finish(turn, status, now.position()));
    }
    LogPosition unchanged = state.position();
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
      parent.tell(new MasterState.BatchDone(status, reached));
    }
  }

  @Override
  public EventHandler<DurableState, GfsEvent.Batch> eventHandler() {
    return (state, event) -> state.apply(event, lastSequenceNumber(context));
  }

  @Override
  public SignalHandler<DurableState> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(RecoveryCompleted.instance(), state -> onRecovered(state.position()))
        .onSignal(
            SnapshotCompleted.class,
            (state, done) -> parent.tell(new MasterState.Marked(state.position())))
        .onSignal(SnapshotFailed.class, MasterActor::onSnapshotFailed)
        .build();
  }

  private void onRecovered(LogPosition position) {
    position.require(lastSequenceNumber(context));
    long nanos = setup.clock().monotonicNanos();
    Audit audit = Audit.get(context.getSystem());
    active = new VolatileState(setup.settings(), setup.peers(), self, setup.random(), audit, nanos);
    sinceNanos = nanos;

    parent.tell(new MasterState.Recovered(position));
  }

  /** The operation log stays as it is, so nothing is lost; but the next start takes longer. */
  private static void onSnapshotFailed(DurableState state, SnapshotFailed failed) {
    LOG.warn("The master's checkpoint is not written", failed.getFailure());
  }

  @Override
  public boolean shouldSnapshot(DurableState state, GfsEvent.Batch event, long sequence) {
    return sequence % setup.settings().master().snapshotEvents() == 0;
  }

  @Override
  public SnapshotAdapter<DurableState> snapshotAdapter() {
    return new SnapshotAdapter<>() {
      @Override
      public Object toJournal(DurableState state) {
        return new Checkpoint.Mark();
      }

      @Override
      public DurableState fromJournal(Object snapshot) {
        return initial;
      }
    };
  }
}
