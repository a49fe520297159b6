package dev.troupe.raft;

import dev.troupe.raft.client.ClientBounds;
import dev.troupe.raft.client.ClientSetup;
import dev.troupe.raft.client.LocalGroupClient;
import dev.troupe.raft.client.RaftClient;
import dev.troupe.raft.protocol.ClientCommand;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.protocol.RaftNetwork;
import dev.troupe.raft.role.MovableMember;
import dev.troupe.raft.role.NoticePublisher;
import dev.troupe.raft.setup.RaftSetup;
import dev.troupe.testkit.sim.SimNodeContext;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.annotation.InternalApi;

/**
 * Puts a member of one group on a simulated node, for the simulations of systems that stand on
 * Raft.
 */
@InternalApi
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
    return start(parent.getSystem(), world, spec, () -> true);
  }

  /** One of several groups of a node. While it is not connected, all its messages are lost. */
  public static GroupClient start(
      ActorSystem<?> system, SimNodeContext world, GroupSpec spec, BooleanSupplier connected) {
    return start(system, world, spec, connected, false);
  }

  /** The same for a member that may {@linkplain RaftNetwork#savesRounds save rounds}. */
  public static GroupClient start(
      ActorSystem<?> system,
      SimNodeContext world,
      GroupSpec spec,
      BooleanSupplier connected,
      boolean savesRounds) {
    return startMovable(system, world, spec, connected, savesRounds, new Watcher() {}).client();
  }

  /** Is told what a member does, in the step in which it does it. */
  public interface Watcher {
    /** It leads this term, and its log has these members now. */
    default void leads(long term, Configuration members) {}

    default void erased() {}
  }

  /** As {@link Raft#startMovable}. */
  public static MovableMember startMovable(
      ActorSystem<?> system,
      SimNodeContext world,
      GroupSpec spec,
      BooleanSupplier connected,
      boolean savesRounds,
      Watcher watcher) {
    RaftSettings settings = RaftSettings.of(system.settings().config());
    String prefix = spec.group().replace('-', '_') + ".";
    boolean thrifty = RaftSettings.isThrifty(system.settings().config(), spec.group());
    RaftNetwork network = new GroupNetwork(world, prefix, connected, savesRounds, thrifty);
    ClientBounds bounds = new ClientBounds(settings.client());
    ClientSetup ofClient =
        new ClientSetup(
            spec.group(), spec.self(), settings, clock(world), world.random(), network, bounds);
    ActorRef<ClientCommand> client =
        system.systemActorOf(RaftClient.create(ofClient), prefix + "client", Props.empty());
    RaftSetup setup =
        new RaftSetup(
            spec.group(),
            spec.self(),
            spec.initial(),
            settings,
            clock(world),
            world.random(),
            network,
            new SimSnapshots(world.files(), prefix),
            spec.stateMachine(),
            client,
            new WatchedMember(
                new NoticePublisher(system, spec.group(), () -> {}, () -> {}, () -> {}), watcher));
    ActorRef<MemberProtocol.Command> member =
        system.systemActorOf(Raft.supervised(setup, settings), prefix + "member", Props.empty());
    world.network().register(prefix + "member", member);
    world.network().register(prefix + "client", client);
    GroupClient calls = spec.checked(new LocalGroupClient(spec.group(), client, bounds));
    return new MovableMember(member, client, calls, (addresses, leader) -> {});
  }

  private record GroupNetwork(
      SimNodeContext world,
      String prefix,
      BooleanSupplier connected,
      boolean savesRounds,
      boolean isThrifty)
      implements RaftNetwork {
    @Override
    public void toMember(String node, Object message) {
      send(node, "member", message);
    }

    @Override
    public void toClient(String node, Object message) {
      send(node, "client", message);
    }

    private void send(String node, String addressee, Object message) {
      if (connected.getAsBoolean()) {
        world.network().send(node, prefix + addressee, message);
      }
    }
  }
}
