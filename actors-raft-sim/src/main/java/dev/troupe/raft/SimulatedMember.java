package dev.troupe.raft;

import dev.troupe.testkit.sim.SimNodeContext;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Puts a member of one group on a simulated node, for the simulations of systems that stand on
 * Raft.
 */
public final class SimulatedMember {
  /** What the nodes' configuration needs, so that the log is on the simulated disk. */
  public static final String SETTINGS =
      """
      troupe.raft.journal-plugin = "troupe.testkit.sim.journal"
      troupe.raft.snapshot-plugin = "troupe.testkit.sim.snapshot-store"
      """;

  private SimulatedMember() {}

  /** The node's clocks. */
  public static RaftClock clock(SimNodeContext world) {
    return RaftWorld.clock(world);
  }

  /** As {@link Raft#start}, with its notices. The members are named as their nodes are. */
  public static GroupClient start(ActorContext<?> parent, SimNodeContext world, GroupSpec spec) {
    RaftSettings settings = RaftSettings.of(parent.getSystem().settings().config());
    RaftNetwork network = RaftWorld.network(world);
    ClientBounds bounds = new ClientBounds(settings.client());
    ClientSetup ofClient =
        new ClientSetup(
            spec.group(), spec.self(), settings, clock(world), world.random(), network, bounds);
    ActorRef<RaftClient.Command> client = parent.spawn(RaftClient.create(ofClient), "client");
    RaftSetup setup =
        new RaftSetup(
            spec.group(),
            spec.self(),
            spec.initial(),
            settings,
            clock(world),
            world.random(),
            network,
            new SimSnapshots(world.files()),
            spec.stateMachine(),
            client,
            new NoticePublisher(parent.getSystem(), spec.group(), () -> {}));
    world.network().register("member", parent.spawn(Raft.supervised(setup, settings), "member"));
    world.network().register("client", client);
    return new LocalGroupClient(spec.group(), client, bounds);
  }
}
