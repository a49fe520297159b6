package dev.troupe.app.node.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.client.ShardsClient;
import dev.troupe.app.node.health.StatusExchange;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.raft.Call;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.redis.SlotMap;
import dev.troupe.shards.ShardedStore;
import dev.troupe.shards.Shards;
import dev.troupe.shards.StoreNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;

/** The store on this node, and what clients of Redis Cluster are told of its groups. */
final class StoreGroups implements GroupClient, SlotMap.Divided {
  private static final Duration ASK_LIMIT = Duration.ofSeconds(3);
  private static final long MAP_NANOS = Duration.ofMillis(20).toNanos();

  private static final Set<MemberStatus> PRESENT =
      Set.of(MemberStatus.joining(), MemberStatus.weaklyUp(), MemberStatus.up());

  private record Made(StoreSlots.Division division, Optional<SlotMap> map, long nanos) {}

  private final ActorSystem<?> system;
  private final NodeSettings node;
  private final StoreNode own;
  private final ShardedStore store;
  private final StoreSlots slots;
  private volatile Made made;

  StoreGroups(ActorSystem<?> system, NodeSettings node, StoreNode own) {
    this.system = system;
    this.node = node;
    this.own = own;
    this.store = own.client();
    int slotsPort = node.port(DeclaredPort.named("slots"));
    this.slots = new StoreSlots(new SlotMap.Node(node.name(), node.self().host(), slotsPort));
  }

  @Override
  public String group() {
    return store.group();
  }

  @Override
  public void submit(List<? extends Call> calls) {
    store.submit(calls);
  }

  /** Keeps the slot map current; also for one group, so that it is ready at the first join. */
  void lookAtCluster() {
    CurrentClusterState cluster = Cluster.get(system).state();
    var unreachable = cluster.getUnreachable();
    Map<String, Long> alive = new TreeMap<>();
    for (var member : cluster.getMembers()) {
      if (PRESENT.contains(member.status()) && !unreachable.contains(member)) {
        alive.put(member.address().toString(), member.uniqueAddress().longUid());
      }
    }
    for (var question : slots.update(node.addresses().resolve(own.members().voters()), alive)) {
      StatusExchange.ask(system, question.address(), ASK_LIMIT)
          .thenAccept(status -> slots.heard(question, status));
    }
  }

  /** Adds what the others need to this node's status. */
  void tell(ObjectNode status) {
    status.put(ShardsClient.SPREAD, store.hosting().spread());
    slots.tell(status);
  }

  @Override
  public Optional<SlotMap> slotMap() {
    if (!store.isSharded()) {
      return Optional.empty();
    }
    StoreSlots.Division division = slots.division();
    Made last = made;
    if (last == null
        || !last.division().equals(division)
        || System.nanoTime() - last.nanos() > MAP_NANOS) {
      last = new Made(division, Optional.of(makeMap(division)), System.nanoTime());
      made = last;
    }
    return last.map();
  }

  private SlotMap makeMap(StoreSlots.Division division) {
    int leaderless =
        IntStream.range(0, Shards.COUNT)
            .filter(shard -> store.leader(store.owner(shard)).isEmpty())
            .map(shard -> Shards.SLOTS)
            .sum();
    return new SlotMap(
        store.placement().latest().number(),
        slots.self(),
        division.nodes(),
        division.ranges(),
        leaderless);
  }

  @Override
  public boolean hasFailed(SlotMap.Node other) {
    return slots.division().failed().contains(other);
  }

  @Override
  public boolean isAgreed(SlotMap map) {
    StoreSlots.Division division = slots.division();
    return division.agreed() && division.ranges().equals(map.ranges());
  }
}
