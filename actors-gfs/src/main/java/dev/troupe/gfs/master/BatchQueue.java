package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsActors;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.ToMaster;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.MasterCommand;
import dev.troupe.gfs.MasterCommand.Heard;
import dev.troupe.gfs.MasterStatus;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.compaction.Compactor;
import dev.troupe.gfs.master.log.CheckpointWriter;
import dev.troupe.gfs.master.log.LogPosition;
import dev.troupe.gfs.master.log.Standby;
import dev.troupe.gfs.master.log.Standby.CaughtUp;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.protocol.OnBehalf;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The master's mailbox: it gathers the messages that come while the master is busy, so that one
 * sync serves many, refuses what is too much, and starts the master again when it has failed.
 */
public final class BatchQueue extends AbstractBehavior<MasterCommand> {

  /**
   * The master has recovered, or is through with what it was given.
   *
   * @param status null if it is about the same as before
   */
  record Ready(MasterStatus status, LogPosition position) implements MasterCommand {}

  /** The master has saved a snapshot, at which a replay can begin. */
  record Marked(LogPosition position) implements MasterCommand {}

  private enum Tick implements MasterCommand {
    INSTANCE
  }

  private enum StartAgain implements MasterCommand {
    INSTANCE
  }

  /** Before a master that has failed begins again: its journal may need room or time. */
  private static final Duration PAUSE = Duration.ofMillis(500);

  private final Setup setup;
  private final GfsSettings settings;
  private final Network network;
  private final ActorRef<Standby.Command> standby;

  private final ActorRef<Object> checkpoints;
  private final TimerScheduler<MasterCommand> timers;
  private final Address self;

  /** Of chunkservers and of this node; they go first, for leases hang on them. */
  private final ArrayDeque<ToMaster> news = new ArrayDeque<>();

  private final ArrayDeque<MasterRequest> requests = new ArrayDeque<>();
  private ActorRef<MasterActor.Batch> master;

  /** Null until there is a pack. */
  private ActorRef<Compactor.Command> compactor;

  private MasterStatus status = MasterStatus.RECOVERING;
  private boolean ready;
  private boolean tick;

  /** Whether the master has work without being asked. */
  private boolean copying;

  private BatchQueue(
      ActorContext<MasterCommand> context,
      TimerScheduler<MasterCommand> timers,
      Setup setup,
      ActorRef<Standby.Command> standby) {
    super(context);
    this.setup = setup;
    this.settings = setup.settings();
    this.network = setup.network();
    this.standby = standby;

    this.timers = timers;
    this.checkpoints = context.spawn(CheckpointWriter.create(settings), "checkpoints");
    this.self =
        network.register(
            GfsActors.MASTER, ToMaster.class, context.messageAdapter(ToMaster.class, Heard::new));
    timers.startTimerWithFixedDelay(Tick.INSTANCE, settings.master().tick());
    standby.tell(new Standby.TakeOver(context.getSelf()));
  }

  public static Behavior<MasterCommand> create(Setup setup, ActorRef<Standby.Command> standby) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new BatchQueue(context, timers, setup, standby)));
  }

  /** For a master whose node has no standby that outlives it. */
  public static Behavior<MasterCommand> withOwnStandby(
      Setup setup, Behavior<Standby.Command> standby) {
    return Behaviors.setup(context -> create(setup, context.spawn(standby, "standby")));
  }

  private Behavior<MasterCommand> onCaughtUp(CaughtUp read) {
    ActorContext<MasterCommand> context = getContext();
    master =
        context.spawnAnonymous(MasterActor.create(setup, self, context.getSelf(), read.position()));
    context.watch(master);
    return this;
  }

  private Behavior<MasterCommand> onMarked(Marked marked) {
    checkpoints.tell(marked.position());
    return this;
  }

  @Override
  public Receive<MasterCommand> createReceive() {
    return newReceiveBuilder()
        .onMessage(Heard.class, this::onHeard)
        .onMessage(Ready.class, this::onReady)
        .onMessage(CaughtUp.class, this::onCaughtUp)
        .onMessage(Marked.class, this::onMarked)
        .onMessageEquals(Tick.INSTANCE, this::onTick)
        .onMessageEquals(StartAgain.INSTANCE, this::onStartAgain)
        .onSignal(Terminated.class, this::onMasterStopped)
        .onSignal(PostStop.class, this::onStop)
        .build();
  }

  private Behavior<MasterCommand> onHeard(Heard heard) {
    if (heard.message() instanceof GfsMessage.Requests bundle) {
      OnBehalf.in(bundle).forEach(this::add);
    } else if (heard.message() instanceof MasterRequest request) {
      add(request);
    } else if (news.size() < settings.master().queuedRequests()) {
      news.add(heard.message());
    }
    pass();
    return this;
  }

  private void add(MasterRequest request) {
    if (!isAnswerable(request.replyTo())) {
      return;
    }
    if (requests.size() < settings.master().queuedRequests()) {
      requests.add(request);
    } else {
      network.send(
          request.replyTo(),
          new Refused(request.id(), Refusal.BUSY, "too many requests wait for the master"));
    }
  }

  private static boolean isAnswerable(Address client) {
    return client != null && client.node() != null && client.actor() != null;
  }

  private Behavior<MasterCommand> onReady(Ready done) {
    ready = true;
    copying = done.position().state().snapshot() != null;
    if (done.status() != null) {
      standby.tell(new Standby.Written(done.position()));
      status = done.status().waiting(requests.size());
      setup.watcher().accept(status);
      showPacks(done.position().state());
    }
    pass();
    return this;
  }

  private void showPacks(Metadata state) {
    if (state.names().packs().size() > 0) {
      if (compactor == null) {
        compactor = getContext().spawn(Compactor.create(setup, self), "compactor");
      }
      compactor.tell(new Compactor.Look(state));
    }
  }

  private Behavior<MasterCommand> onTick() {
    tick = true;
    pass();
    return this;
  }

  private void pass() {
    boolean idle = news.isEmpty() && requests.isEmpty() && !tick && !copying;
    if (!ready || idle) {
      return;
    }
    List<ToMaster> batch = new ArrayList<>();
    move(news, batch);
    move(requests, batch);
    master.tell(new MasterActor.Batch(batch, tick));
    tick = false;
    ready = false;
  }

  private void move(ArrayDeque<? extends ToMaster> from, List<ToMaster> batch) {
    while (!from.isEmpty() && batch.size() < settings.master().batchRequests()) {
      batch.add(from.remove());
    }
  }

  private Behavior<MasterCommand> onMasterStopped(Terminated stopped) {
    ready = false;
    status = status.recovering();
    setup.watcher().accept(status);
    Throwable cause = stopped instanceof ChildFailed failed ? failed.cause() : null;
    getContext().getLog().warn("The master of GFS has failed, and begins anew", cause);
    timers.startSingleTimer(StartAgain.INSTANCE, PAUSE);
    return this;
  }

  private Behavior<MasterCommand> onStartAgain() {
    standby.tell(new Standby.TakeOver(getContext().getSelf()));
    return this;
  }

  private Behavior<MasterCommand> onStop(PostStop signal) {
    network.unregister(GfsActors.MASTER);
    return this;
  }
}
