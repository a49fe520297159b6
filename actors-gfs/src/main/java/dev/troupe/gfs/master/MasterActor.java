package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsEvent;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.MasterCommand;
import dev.troupe.gfs.MasterStatus;
import dev.troupe.gfs.master.log.LogPosition;
import dev.troupe.gfs.master.log.OperationLog;
import dev.troupe.gfs.master.log.Standby;
import dev.troupe.gfs.master.metadata.Checkpoint;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.Turn;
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
 * The master (§2.3). Its operation log is its journal (§2.6.3), in the plugins of {@link
 * MastersJournal}. It begins with the state that the {@link Standby} has read, and then it is
 * active: {@link ActiveMaster}. The {@code CheckpointWriter} saves that state beside it.
 *
 * <p>It takes a batch at a time from {@link BatchQueue}, which stands before it: so one sync, or
 * one confirmation of its lead, serves all that came while the last one was under way. It lives
 * once; where its journal fails, the queue starts a new one.
 */
final class MasterActor extends EventSourcedBehavior<MasterActor.Batch, GfsEvent.Batch, Metadata> {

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
  private final ActorRef<MasterCommand> queue;
  private final ActorContext<Batch> context;
  private ActiveMaster active;

  private long sinceNanos;

  /** Not Pekko's empty state, which it would keep in the heap for as long as the actor lives. */
  private LogPosition position;

  /** The state after the events that are being written; null during the recovery. */
  private Metadata decided;

  private MasterActor(
      ActorContext<Batch> context,
      Setup setup,
      Address self,
      ActorRef<MasterCommand> queue,
      LogPosition position) {
    super(PersistenceId.ofUniqueId(OperationLog.EVENTS));
    this.setup = setup;
    this.context = context;
    this.journal = MastersJournal.of(context.getSystem());
    this.self = self;
    this.queue = queue;
    this.position = position;
  }

  static Behavior<Batch> create(
      Setup setup, Address self, ActorRef<MasterCommand> queue, LogPosition position) {
    return Behaviors.setup(context -> new MasterActor(context, setup, self, queue, position));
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
  public Metadata emptyState() {
    return Metadata.EMPTY;
  }

  @Override
  public CommandHandler<Batch, GfsEvent.Batch, Metadata> commandHandler() {
    return newCommandHandlerBuilder().forAnyState().onAnyCommand(this::onBatch);
  }

  private Effect<GfsEvent.Batch, Metadata> onBatch(Batch batch) {
    NodeClock clock = setup.clock();
    Turn turn = new Turn(position.state(), clock.monotonicNanos(), clock.wallMillis());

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
  public EventHandler<Metadata, GfsEvent.Batch> eventHandler() {
    return (state, event) -> onEvent(event, lastSequenceNumber(context));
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
  public SignalHandler<Metadata> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(RecoveryCompleted.instance(), state -> onRecovered())
        .onSignal(
            SnapshotCompleted.class, (state, done) -> queue.tell(new BatchQueue.Marked(position)))
        .onSignal(SnapshotFailed.class, MasterActor::onSnapshotFailed)
        .build();
  }

  private void onRecovered() {
    position.require(lastSequenceNumber(context));
    long nanos = setup.clock().monotonicNanos();
    Audit audit = Audit.get(context.getSystem());
    active = new ActiveMaster(setup.settings(), setup.peers(), self, setup.random(), audit, nanos);
    sinceNanos = nanos;

    queue.tell(new BatchQueue.Ready(null, position));
  }

  /** The operation log stays as it is, so nothing is lost; but the next start takes longer. */
  private static void onSnapshotFailed(Metadata state, SnapshotFailed failed) {
    LOG.warn("The master's checkpoint is not written", failed.getFailure());
  }

  @Override
  public boolean shouldSnapshot(Metadata state, GfsEvent.Batch event, long sequence) {
    return sequence % setup.settings().master().snapshotEvents() == 0;
  }

  @Override
  public SnapshotAdapter<Metadata> snapshotAdapter() {
    return new SnapshotAdapter<>() {
      @Override
      public Object toJournal(Metadata state) {
        return new Checkpoint.Mark();
      }

      @Override
      public Metadata fromJournal(Object snapshot) {
        return position.state();
      }
    };
  }
}
