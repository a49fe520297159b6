package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.ChunkServerStatus;
import dev.troupe.gfs.GfsMessage.HeartbeatSeen;
import dev.troupe.gfs.GfsMessage.MasterAt;
import dev.troupe.gfs.GfsMessage.Registered;
import dev.troupe.gfs.GfsMessage.ToChunkServer;
import dev.troupe.gfs.GfsMessage.Unknown;
import dev.troupe.gfs.chunkserver.Input.Continue;
import dev.troupe.gfs.chunkserver.Input.Drain;
import dev.troupe.gfs.chunkserver.Input.Received;
import dev.troupe.gfs.chunkserver.Input.Timer;
import dev.troupe.net.Address;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * The base of a chunkserver's states: {@link Registering}, {@link Serving} and {@link Draining}.
 * Each serves clients and other chunkservers, as far as leases allow.
 */
abstract class State extends AbstractBehavior<Input> {
  final World world;
  final Dispatcher dispatcher;
  private final Ticker timer;
  private final Consumer<ChunkServerStatus> watcher;
  private long beatAt;

  State(
      ActorContext<Input> context,
      World world,
      Dispatcher dispatcher,
      Ticker timer,
      Consumer<ChunkServerStatus> watcher) {
    super(context);
    this.world = world;
    this.dispatcher = dispatcher;
    this.timer = timer;
    this.watcher = watcher;
  }

  State(State before) {
    this(before.getContext(), before.world, before.dispatcher, before.timer, before.watcher);
  }

  /** Is in this state from now on, and lets the master know. */
  final State begin() {
    beat();
    return this;
  }

  /** What people call it. */
  abstract String state();

  /** Says to the master what it has to hear regularly. */
  abstract void tellMaster();

  @Override
  public Receive<Input> createReceive() {
    return newReceiveBuilder()
        .onMessage(Received.class, received -> awake(take(received.message())))
        .onMessage(Continue.class, next -> awake(goOn(next)))
        .onMessageEquals(Timer.TICK, this::onTick)
        .onMessage(Drain.class, drain -> awake(drain(drain)))
        .build();
  }

  /** Any message may have begun work that needs ticks. */
  private Behavior<Input> awake(Behavior<Input> next) {
    if (dispatcher.needTicks()) {
      timer.onWork();
    }
    return next;
  }

  private Behavior<Input> onTick() {
    timer.onTick();
    Behavior<Input> next = tick();
    if (!dispatcher.needTicks()) {
      timer.restFor(world.settings.heartbeat().minusNanos(world.now() - beatAt));
    }
    return next;
  }

  private Behavior<Input> take(ToChunkServer message) {
    if (message instanceof MasterAt found) {
      if (found.master().equals(world.master)) {
        return this;
      }
      world.master = found.master();
      return new Registering(this).begin();
    } else if (message instanceof Registered answer
        && isOurs(answer.master(), answer.incarnation())) {
      return registered();
    } else if (message instanceof Unknown answer && answer.incarnation() == world.incarnation) {
      if (answer.master().equals(world.master)) {
        return unknown();
      }
      world.master = answer.master();
      return new Registering(this).begin();
    } else if (message instanceof HeartbeatSeen answer
        && isOurs(answer.master(), answer.incarnation())) {
      dispatcher.seen(answer);
      heartbeatAnswered();
      return this;
    }
    dispatcher.take(message);
    return this;
  }

  /** A master that was replaced has nothing to say any more. */
  private boolean isOurs(Address master, long incarnation) {
    return incarnation == world.incarnation
        && world.master != null
        && master.node().equals(world.master.node());
  }

  Behavior<Input> registered() {
    return this;
  }

  /** The master does not know this incarnation. */
  Behavior<Input> unknown() {
    return new Registering(this).begin();
  }

  void heartbeatAnswered() {}

  private Behavior<Input> goOn(Continue next) {
    next.with().run();
    return this;
  }

  Behavior<Input> tick() {
    dispatcher.tick();
    if (world.mustRegister) {
      world.mustRegister = false;
      return new Registering(this).begin();
    }
    if (world.now() - beatAt >= world.settings.heartbeat().toNanos()) {
      beat();
    }
    return this;
  }

  private void beat() {
    beatAt = world.now();
    dispatcher.measure();
    if (world.folderUnreadable) {
      // Silent, it is a node that is down to the master, which waits before it replaces replicas.
      watcher.accept(dispatcher.status(ChunkServerStatus.WITHOUT_FOLDER));
      return;
    }
    dispatcher.inspect();
    if (world.master != null) {
      tellMaster();
    }
    watcher.accept(dispatcher.status(state()));
  }

  Behavior<Input> drain(Drain drain) {
    world.awaitingDrain.add(drain.replyTo());
    return new Draining(this).begin();
  }
}
