package dev.troupe.tx;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.replicated.sim.SimulatedGroup;
import dev.troupe.tx.entity.EntityParticipant;
import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.sim.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Stands in for Cluster Sharding, and is worse: an entity stops in the middle of a write, and while
 * its shard moves each message goes to the old node or to the new one.
 */
class SimRegions {
  static final String REGION = "region";

  record Envelope(String type, String key, TxMessage message) implements KryoMessage {}

  private record Stopped(String id, ActorRef<SiteCommand> entity) {}

  private enum Passivate {
    ALL
  }

  final World world;

  /** For each shard the node that has it, and during a split one that believes so. */
  private final List<List<String>> homes =
      new ArrayList<>(SimulatedGroup.MEMBERS.stream().map(List::of).toList());

  private final Map<String, ActorRef<Object>> regions = new HashMap<>();

  SimRegions(World world) {
    this.world = world;
  }

  /** {@code types} gives the rules with which the node hosts a type. */
  final void startRegion(
      ActorContext<?> root, String node, TxSetup setup, Function<String, Entities<?, ?>> types) {
    ActorRef<Object> region = root.spawnAnonymous(region(setup, types));
    regions.put(node, region);
    setup.network().register(REGION, Envelope.class, region);
  }

  private Behavior<Object> region(TxSetup setup, Function<String, Entities<?, ?>> types) {
    Map<String, ActorRef<SiteCommand>> running = new TreeMap<>();
    return Behaviors.receive(
        (context, message) -> {
          if (message instanceof Envelope envelope) {
            Site entity = Site.ofEntity(envelope.type(), envelope.key());
            running
                .computeIfAbsent(
                    entity.id(), id -> spawn(context, entity, setup, types.apply(entity.name())))
                .tell(envelope.message());
          } else if (message instanceof Stopped stopped) {
            running.remove(stopped.id(), stopped.entity());
          } else if (!running.isEmpty()) {
            world.count("entities passivated");
            running.values().forEach(context::stop);
            running.clear();
          }
          return Behaviors.same();
        });
  }

  private static ActorRef<SiteCommand> spawn(
      ActorContext<Object> region, Site site, TxSetup setup, Entities<?, ?> rules) {
    ActorRef<SiteCommand> entity =
        region.spawnAnonymous(EntityParticipant.create(setup, site, rules));
    region.watchWith(entity, new Stopped(site.id(), entity));
    return entity;
  }

  static String typeAt(Address entity) {
    return entity.actor().substring(Site.actor("").length());
  }

  void send(Network network, Address to, TxMessage message) {
    if (!to.node().equals(Site.ENTITIES)) {
      network.send(to, message);
      return;
    }
    List<String> nodes = homes.get(Math.floorMod(to.host().hashCode(), homes.size()));
    String node = nodes.get(world.sim.random().nextInt(nodes.size()));
    network.send(
        SimulatedNetwork.address(node, REGION), new Envelope(typeAt(to), to.host(), message));
  }

  /** Moves all shards. The entities on the other nodes run on, and know nothing of it. */
  void moveAllTo(String node) {
    homes.replaceAll(old -> List.of(node));
  }

  void passivateAllOn(String node) {
    if (world.sim.node(node).isUp()) {
      world.sim.node(node).tell((Runnable) () -> regions.get(node).tell(Passivate.ALL));
    }
  }

  /** Moves a shard, and soon passivates the entities of a node. */
  void disturb(Duration within) {
    RandomGenerator random = world.sim.random();
    int shard = random.nextInt(homes.size());
    homes.set(shard, List.of(anyMember(), homes.get(shard).get(0)));
    world.sim.schedule(
        Duration.ofMillis(random.nextLong(2 * within.toMillis())),
        () -> homes.set(shard, homes.get(shard).subList(0, 1)));
    world.sim.schedule(
        Duration.ofMillis(random.nextLong(within.toMillis())), () -> passivateAllOn(anyMember()));
  }

  private String anyMember() {
    return SimulatedGroup.MEMBERS.get(world.sim.random().nextInt(SimulatedGroup.MEMBERS.size()));
  }
}
