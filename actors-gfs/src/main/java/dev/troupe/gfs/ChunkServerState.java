package dev.troupe.gfs;

import dev.troupe.gfs.ChunkServer.Command;
import dev.troupe.gfs.ChunkServer.Continue;
import dev.troupe.gfs.ChunkServer.Drain;
import dev.troupe.gfs.ChunkServer.Received;
import dev.troupe.gfs.ChunkServer.Timer;
import dev.troupe.gfs.GfsMessage.HeartbeatSeen;
import dev.troupe.gfs.GfsMessage.MasterAt;
import dev.troupe.gfs.GfsMessage.Registered;
import dev.troupe.gfs.GfsMessage.ToChunkServer;
import dev.troupe.gfs.GfsMessage.Unknown;
import dev.troupe.net.Address;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * What the states of a chunkserver have in common. They differ in how they stand with the master;
 * what clients and other chunkservers want is done in each, as far as leases allow.
 */
abstract class ChunkServerState extends AbstractBehavior<Command> {
  final ChunkServerWorld world;
  final ChunkServerDuties duties;
  private final ChunkServerTimer timer;
  private final Consumer<ChunkServerStatus> watcher;
  private long beatAt;

  ChunkServerState(
      ActorContext<Command> context,
      ChunkServerWorld world,
      ChunkServerDuties duties,
      ChunkServerTimer timer,
      Consumer<ChunkServerStatus> watcher) {
    super(context);
    this.world = world;
    this.duties = duties;
    this.timer = timer;
    this.watcher = watcher;
  }

  ChunkServerState(ChunkServerState before) {
    this(before.getContext(), before.world, before.duties, before.timer, before.watcher);
  }

  /** Is in this state from now on, and lets the master know. */
  final ChunkServerState begin() {
    beat();
    return this;
  }

  /** What people call it. */
  abstract String state();

  /** Says to the master what it has to hear regularly. */
  abstract void tellMaster();

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Received.class, received -> awake(take(received.message())))
        .onMessage(Continue.class, next -> awake(goOn(next)))
        .onMessageEquals(Timer.TICK, this::onTick)
        .onMessage(Drain.class, drain -> awake(drain(drain)))
        .build();
  }

  /** Any message may have begun work that needs ticks. */
  private Behavior<Command> awake(Behavior<Command> next) {
    if (duties.needTicks()) {
      timer.onWork();
    }
    return next;
  }

  private Behavior<Command> onTick() {
    timer.onTick();
    Behavior<Command> next = tick();
    if (!duties.needTicks()) {
      timer.restFor(world.settings.heartbeat().minusNanos(world.now() - beatAt));
    }
    return next;
  }

  private Behavior<Command> take(ToChunkServer message) {
    if (message instanceof MasterAt found) {
      if (found.master().equals(world.master)) {
        return this;
      }
      world.master = found.master();
      return new ChunkServerRegistering(this).begin();
    } else if (message instanceof Registered answer && isOurs(answer.master(), answer.life())) {
      return registered();
    } else if (message instanceof Unknown answer && answer.life() == world.life) {
      if (answer.master().equals(world.master)) {
        return unknown();
      }
      world.master = answer.master();
      return new ChunkServerRegistering(this).begin();
    } else if (message instanceof HeartbeatSeen answer && isOurs(answer.master(), answer.life())) {
      duties.seen(answer);
      heartbeatAnswered();
      return this;
    }
    duties.take(message);
    return this;
  }

  /** A master that was replaced has nothing to say any more. */
  private boolean isOurs(Address master, long life) {
    return life == world.life && world.master != null && master.node().equals(world.master.node());
  }

  Behavior<Command> registered() {
    return this;
  }

  /** The master does not know this life. */
  Behavior<Command> unknown() {
    return new ChunkServerRegistering(this).begin();
  }

  void heartbeatAnswered() {}

  private Behavior<Command> goOn(Continue next) {
    next.with().run();
    return this;
  }

  Behavior<Command> tick() {
    duties.tick();
    if (world.mustRegister) {
      world.mustRegister = false;
      return new ChunkServerRegistering(this).begin();
    }
    if (world.now() - beatAt >= world.settings.heartbeat().toNanos()) {
      beat();
    }
    return this;
  }

  private void beat() {
    beatAt = world.now();
    duties.measure();
    if (world.folderUnreadable) {
      // Silent, it is a node that is down to the master, which waits before it replaces replicas.
      watcher.accept(duties.status(ChunkServerStatus.WITHOUT_FOLDER));
      return;
    }
    duties.inspect();
    if (world.master != null) {
      tellMaster();
    }
    watcher.accept(duties.status(state()));
  }

  Behavior<Command> drain(Drain drain) {
    world.awaitingDrain.add(drain.replyTo());
    return new ChunkServerDraining(this).begin();
  }
}
