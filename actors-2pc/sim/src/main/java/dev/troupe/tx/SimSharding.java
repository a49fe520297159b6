package dev.troupe.tx;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.replicated.sim.SimulatedGroup;
import dev.troupe.tx.TxMessage.Aborted;
import dev.troupe.tx.TxMessage.Ack;
import dev.troupe.tx.TxMessage.Yes;
import dev.troupe.tx.sim.Database;
import dev.troupe.tx.sim.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Stands in for Cluster Sharding, and is worse: an entity stops in the middle of a write, and while
 * its shard moves each message goes to the old node or to the new one.
 */
final class SimSharding {
  private static final String TYPE = "cell";
  static final String OUTDATED = "n3";
  static final String REGION = "region";

  record Envelope(String key, TxMessage message) implements KryoMessage {}

  private record Stopped(String key, ActorRef<SiteCommand> entity) {}

  private enum Passivate {
    ALL
  }

  private record Vote(TxId id, String entity) {}

  /** For each shard the node that has it, and during a split one that believes so. */
  private final List<List<String>> homes =
      new ArrayList<>(SimulatedGroup.MEMBERS.stream().map(List::of).toList());

  private final World world;
  private final Map<String, Entities<String, String>> entities = new HashMap<>();
  private final Map<String, ActorRef<Object>> regions = new HashMap<>();
  private final Set<Vote> voted = new HashSet<>();
  private final Set<Vote> decided = new HashSet<>();

  SimSharding(World world) {
    this.world = world;
  }

  /** A change with a sign adds to a balance; any other is appended. */
  private static String after(String state, String change) {
    if (!change.startsWith("+") && !change.startsWith("-")) {
      return state + change;
    }
    long balance = Database.balance(state) + Long.parseLong(change);
    if (balance < 0) {
      throw new IllegalStateException("not enough");
    }
    return Long.toString(balance);
  }

  /** One node hosts its entities with an earlier version, which cannot read half of the changes. */
  private String afterOn(String node, String state, String change) {
    if (node.equals(OUTDATED) && change.hashCode() % 2 == 0) {
      world.count("changes that an entity cannot read");
      throw new Payload.Unreadable("this version loses " + change, null);
    }
    return after(state, change);
  }

  void start(ActorContext<?> root, String node, TxSetup setup) {
    Entities<String, String> own =
        new Entities<>(root.getSystem(), TYPE, id -> "", SimSharding::after);
    entities.put(node, own);
    Entities<String, String> hosted =
        new Entities<>(
            root.getSystem(), TYPE, id -> "", (state, change) -> afterOn(node, state, change));
    ActorRef<Object> region = root.spawnAnonymous(region(setup, hosted));
    regions.put(node, region);
    setup.network().register(REGION, Envelope.class, region);
  }

  private Behavior<Object> region(TxSetup setup, Entities<String, String> rules) {
    Map<String, ActorRef<SiteCommand>> running = new TreeMap<>();
    return Behaviors.receive(
        (context, message) -> {
          if (message instanceof Envelope envelope) {
            running
                .computeIfAbsent(envelope.key(), key -> spawn(context, key, setup, rules))
                .tell(envelope.message());
          } else if (message instanceof Stopped stopped) {
            running.remove(stopped.key(), stopped.entity());
          } else if (!running.isEmpty()) {
            world.count("entities passivated");
            running.values().forEach(context::stop);
            running.clear();
          }
          return Behaviors.same();
        });
  }

  private static ActorRef<SiteCommand> spawn(
      ActorContext<Object> region, String key, TxSetup setup, Entities<String, String> rules) {
    ActorRef<SiteCommand> entity =
        region.spawnAnonymous(EntityParticipant.create(setup, Site.ofEntity(TYPE, key), rules));
    region.watchWith(entity, new Stopped(key, entity));
    return entity;
  }

  Entities<String, String> on(String node) {
    return entities.get(node);
  }

  void send(Network network, Address to, TxMessage message) {
    if (!to.node().equals(Site.ENTITIES)) {
      network.send(to, message);
      return;
    }
    List<String> nodes = homes.get(Math.floorMod(to.host().hashCode(), homes.size()));
    String node = nodes.get(world.sim.random().nextInt(nodes.size()));
    network.send(SimulatedNetwork.address(node, REGION), new Envelope(to.host(), message));
  }

  /** What ran on the other nodes runs on, and knows nothing of it. */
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

  void see(TxMessage message) {
    if (message instanceof Yes yes && !yes.readOnly() && isEntity(yes.participant())) {
      voted.add(new Vote(yes.id(), yes.participant()));
    } else if (message instanceof Aborted aborted) {
      decided.add(new Vote(aborted.id(), aborted.participant()));
    } else if (message instanceof Ack ack
        && isEntity(ack.participant())
        && decided.add(new Vote(ack.id(), ack.participant()))) {
      world.count("commits at entities");
    }
  }

  private static boolean isEntity(String participant) {
    return participant.startsWith(TYPE + "/");
  }

  void awaitDecisions() {
    world.sim.runUntil(
        "an entity learns the decision, though nobody uses it",
        () -> decided.containsAll(voted),
        World.LIMIT);
  }
}
