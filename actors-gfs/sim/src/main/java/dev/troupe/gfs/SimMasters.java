package dev.troupe.gfs;

import dev.troupe.gfs.master.MasterNode;
import dev.troupe.gfs.master.Peers;
import dev.troupe.gfs.master.Setup;
import dev.troupe.gfs.master.log.Standby;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import dev.troupe.testkit.sim.SimDisk;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The master's node in a simulation. Two standbys share its journal, as voters share the replicated
 * one, and at each takeover the master begins anew from the other.
 */
final class SimMasters {

  enum Command {
    TAKE_OVER,
    STOPPED,
    LOOK
  }

  private static final Duration AGAIN = Duration.ofMillis(20);

  private final ActorContext<Command> context;
  private final Setup setup;
  private final SimDisk disk;
  private final List<ActorRef<Standby.Command>> standbys;
  private int masters;

  private SimMasters(ActorContext<Command> context, Setup setup, SimDisk disk, long seed) {
    this.context = context;
    this.setup = setup;
    this.disk = disk;
    Behavior<Standby.Command> standby =
        seed >= WriteNotices.FIRST_SEED
            ? WriteNotices.standby(context, setup)
            : Standby.create(setup.settings(), setup.random());
    this.standbys =
        List.of(context.spawn(standby, "standby-1"), context.spawn(standby, "standby-2"));
  }

  static Behavior<Command> create(
      Network network, NodeClock clock, RandomGenerator random, SimDisk disk, long seed) {
    return Behaviors.setup(
        context -> {
          GfsSettings settings = GfsSettings.of(context.getSystem().settings().config());
          Setup setup =
              new Setup(settings, network, clock, random, status -> {}, Peers.NONE, Runnable::run);
          return new SimMasters(context, setup, disk, seed).running();
        });
  }

  private Behavior<Command> running() {
    masters++;
    ActorRef<MasterCommand> master =
        context.spawn(MasterNode.create(setup, standbys.get(masters % 2)), "master-" + masters);
    context.watchWith(master, Command.STOPPED);
    return Behaviors.receive(Command.class)
        .onMessageEquals(Command.TAKE_OVER, () -> stopping(master))
        .onMessageEquals(Command.STOPPED, Behaviors::stopped)
        .build();
  }

  private Behavior<Command> stopping(ActorRef<MasterCommand> master) {
    context.stop(master);
    return Behaviors.receive(Command.class)
        .onMessageEquals(Command.STOPPED, () -> draining(false))
        .build();
  }

  /** The real journals let no recovery overtake a write; the simulated one does. */
  private Behavior<Command> draining(boolean wasIdle) {
    boolean idle = disk.unsyncedWrites() == 0;
    if (idle && wasIdle) {
      return running();
    }
    context.scheduleOnce(AGAIN, context.getSelf(), Command.LOOK);
    return Behaviors.receive(Command.class)
        .onMessageEquals(Command.LOOK, () -> draining(idle))
        .build();
  }
}
