package dev.troupe.tx.node;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Directory;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.tx.Site;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.protocol.TxMessage.No;
import dev.troupe.tx.protocol.TxMessage.Prepare;
import dev.troupe.tx.protocol.TxMessage.Refused;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/**
 * Finds sites in a cluster. Their addresses have no host, no port and no list of voters, so what a
 * journal keeps of them holds when any of these change.
 */
public final class MemberRoutes {

  public static final Site COORDINATOR = MemberRoutes.onMasters("coordinator");

  static final String ROLE = "tx";

  /** No node can have this name. */
  private static final String MASTERS = "@masters";

  private final ClusterNode node;
  private final Directory directory;

  /** By the actor's name in their addresses, what sends to the entities of a type by their keys. */
  private final Map<String, BiConsumer<String, TxMessage>> regions = new ConcurrentHashMap<>();

  MemberRoutes(ClusterNode node) {
    this.node = node;
    this.directory = node.directory();
  }

  /** A site that moves with the lead of the masters' group. */
  public static Site onMasters(String name) {
    return onMember(name, MASTERS);
  }

  public static Site onMember(String name, String member) {
    return Site.at(name, new Address(member, "", 0, ""));
  }

  void addEntities(String type, BiConsumer<String, TxMessage> region) {
    regions.putIfAbsent(Site.actor(type), region);
  }

  void send(Address to, KryoMessage message) {
    if (to.node().equals(Site.ENTITIES)) {
      regions.getOrDefault(to.actor(), this::withoutRegion).accept(to.host(), (TxMessage) message);
    } else if (to.node().equals(MASTERS)) {
      mayHaveMasters().forEach(voter -> send(new Address(voter, "", 0, to.actor()), message));
    } else {
      Directory.Node member = to.port() == 0 ? directory.nodes().get(to.node()) : null;
      node.network().send(member == null ? to : member.address(to.actor()), message);
    }
  }

  /** The node may still be starting, so the client tries again; its last failure has the reason. */
  private void withoutRegion(String key, TxMessage message) {
    if (message instanceof Prepare ask) {
      Site entity = ask.branch().site();
      String why =
          "%s runs the coordinator, and has not called ShardedEntities.init for %s"
              .formatted(node.name(), entity.name());
      node.network()
          .send(
              node.address(Site.actor(COORDINATOR.name())),
              new No(ask.id(), entity.id(), new Refused(Reason.UNAVAILABLE, why)));
    }
  }

  /** The leader alone while it seems alive; else the voters, too, of which one may lead by now. */
  private Set<String> mayHaveMasters() {
    Map<String, Directory.Node> members = directory.nodes();
    Optional<Directory.Node> leader = node.masters().node(ROLE).map(members::get);
    if (leader.filter(Directory.Node::reachable).isPresent()) {
      return Set.of(leader.get().name());
    }
    Set<String> all = new TreeSet<>(node.groups().voters().keySet());
    all.removeIf(voter -> !members.containsKey(voter));
    leader.ifPresent(known -> all.add(known.name()));
    return all;
  }
}
