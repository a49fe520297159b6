package dev.troupe.gfs;

import dev.troupe.gfs.master.MasterNode;
import dev.troupe.gfs.master.Peers;
import dev.troupe.gfs.master.Setup;
import dev.troupe.gfs.master.log.Standby;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.Behavior;

/** Starts the master (§2.3) of a program without a cluster. */
public final class Master {
  private Master() {}

  /**
   * The master, to be spawned once among all nodes. It is reached through the network as {@link
   * GfsActors#MASTER}, and keeps its operation log in the journal of Pekko Persistence.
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
    return MasterNode.withOwnStandby(
        new Setup(settings, network, clock, random, watcher, Peers.NONE, Runnable::run),
        Standby.create(settings, random));
  }
}
