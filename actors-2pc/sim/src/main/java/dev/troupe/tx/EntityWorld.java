package dev.troupe.tx;

import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.replicated.sim.SimulatedGroup;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.testkit.sim.SimSettings;
import dev.troupe.tx.node.LocalSites;
import dev.troupe.tx.node.MemberRoutes;
import dev.troupe.tx.node.TxHost;
import dev.troupe.tx.protocol.Payload;
import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.sim.World;
import dev.troupe.tx.site.Hints;
import dev.troupe.tx.site.SiteNetwork;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.serialization.SerializationExtension;

/** An application on three voters, which host its entities, and on three members that call it. */
final class EntityWorld<A> extends World {
  static final List<String> CLIENTS = List.of("c1", "c2", "c3");

  /** One incarnation of a node. */
  final class Member implements TxHost {
    final Map<String, Entities<?, ?>> types = new TreeMap<>();
    final ActorSystem<?> system;
    final TxSetup setup;
    A application;
    private final String name;
    private final LocalSites sites;

    private Member(ActorSystem<?> system, SimNodeContext node) {
      this.system = system;
      name = node.nodeName();
      SimulatedNetwork network = new SimulatedNetwork(node);
      setup =
          new TxSetup(
              TxSettings.of(system.settings().config()),
              new SiteNetwork(
                  network, (to, message) -> send(network, to, (TxMessage) message), Hints.NONE),
              network,
              node.random(),
              MemberRoutes.COORDINATOR);
      sites =
          new LocalSites(
              system,
              setup,
              () -> Transactions.connect(system, setup, bodyThreads, ""),
              stop -> {});
    }

    private void send(Network network, Address to, TxMessage message) {
      commits.see(message);
      watch.see(name, to, message);
      if (to.node().equals(MemberRoutes.COORDINATOR.hosts().get(0).node())) {
        SimulatedGroup.MEMBERS.forEach(
            voter -> network.send(SimulatedNetwork.address(voter, to.actor()), message));
      } else {
        regions.send(network, to, message);
      }
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public LocalSites sites() {
      return sites;
    }

    @Override
    public void host(Site site, Function<TxSetup, Behavior<SiteCommand>> behavior) {
      if (SimulatedGroup.MEMBERS.contains(name)) {
        ReplicatedSite.start(system, setup, site, behavior);
      }
    }

    @Override
    public void announce() {}

    @Override
    public void openJournal() {}

    @Override
    @SuppressWarnings("unchecked") // An application gives a type the same functions each time.
    public <S, C> Entities<S, C> entities(
        String type, Function<String, S> initial, BiFunction<S, C, S> rule) {
      return (Entities<S, C>)
          types.computeIfAbsent(
              type,
              first ->
                  new Entities<>(
                      system, type, initial, rule, sites::transactions, Optional::empty));
    }
  }

  final SimRegions regions = new SimRegions(this);
  final Map<String, Member> members = new TreeMap<>();
  final EntityWatch watch;
  private final SimBodyThreads bodyThreads = new SimBodyThreads();
  private final CommitWatch commits = new CommitWatch(this, site -> false);
  private final SimulatedGroup group = new SimulatedGroup();

  EntityWorld(
      long seed,
      SimSettings settings,
      Function<ActorSystem<?>, A> application,
      Consumer<EntityWatch.Effect> listener) {
    super(seed, settings);
    watch = new EntityWatch(this, listener);
    Stream.concat(SimulatedGroup.MEMBERS.stream(), CLIENTS.stream())
        .forEach(name -> addNode(name, (root, node) -> start(root, node, application)));
  }

  private void start(
      ActorContext<?> root, SimNodeContext node, Function<ActorSystem<?>, A> application) {
    group.start(root, node);
    Member member = new Member(root.getSystem(), node);
    members.put(member.name, member);
    TxNode.start(member.system, member);
    member.application = application.apply(member.system);
    regions.startRegion(root, member.name, member.setup, member.types::get);
  }

  /** Any member will do, as all have the same types and serializers. */
  EntityStates states() {
    Member member = members.get(CLIENTS.get(0));
    Map<String, SortedMap<String, Payload>> byType = new TreeMap<>();
    member.types.keySet().forEach(type -> byType.put(type, existing(type)));
    return new EntityStates(byType, SerializationExtension.get(member.system));
  }

  SortedMap<String, Payload> existing(String type) {
    SortedMap<String, Payload> states = new TreeMap<>();
    watch.contents.forEach(
        (entity, content) -> {
          if (entity.startsWith(type + "/") && content.state() != null) {
            states.put(content.entityId(), content.state());
          }
        });
    return states;
  }

  @Override
  public void close() {
    try {
      super.close();
    } finally {
      bodyThreads.close();
    }
  }
}
