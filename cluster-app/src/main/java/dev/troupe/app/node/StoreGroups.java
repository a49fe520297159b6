package dev.troupe.app.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import dev.troupe.app.ops.NodePort;
import dev.troupe.raft.Call;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftClock;
import dev.troupe.raft.RaftSettings;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.KvUsage;
import dev.troupe.raft.redis.SlotMap;
import dev.troupe.shards.ShardConfiguration;
import dev.troupe.shards.ShardException;
import dev.troupe.shards.ShardSettings;
import dev.troupe.shards.ShardSetup;
import dev.troupe.shards.ShardedStore;
import dev.troupe.shards.Shards;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;

/** The store's groups on this node, and what clients of Redis Cluster are told of them. */
final class StoreGroups implements GroupClient, SlotMap.Divided, Extension {
  /** In a node's status: it can be a member of a sharded store. */
  static final String SHARDING = "sharding";

  private static final ExtensionId<StoreGroups> ID =
      new ExtensionId<>() {
        @Override
        public StoreGroups createExtension(ActorSystem<?> system) {
          return new StoreGroups(system);
        }
      };

  private static final Duration ASK_LIMIT = Duration.ofSeconds(3);
  private static final long MAP_NANOS = Duration.ofMillis(20).toNanos();

  private static final Set<MemberStatus> PRESENT =
      Set.of(MemberStatus.joining(), MemberStatus.weaklyUp(), MemberStatus.up());

  /** For a page of small keys, or a session. */
  private static final int ENTRY_MARGIN = 320 << 10;

  private record Made(StoreSlots.Division division, Optional<SlotMap> map, long nanos) {}

  private final ActorSystem<?> system;

  private NodeSettings node;
  private GroupFounders founders;
  private GroupUpkeep upkeep;
  private StoreSlots slots;
  private volatile ShardedStore store;
  private volatile Configuration members = Configuration.NONE;
  private volatile Made made;

  private StoreGroups(ActorSystem<?> system) {
    this.system = system;
  }

  /** Empty on a node that does not play the store. */
  static Optional<StoreGroups> of(ActorSystem<?> system) {
    return Optional.of(ID.apply(system)).filter(groups -> groups.store != null);
  }

  /** Starts the first group, and all that this node has had before. */
  static StoreGroups start(
      ActorSystem<?> system,
      NodeSettings node,
      SortedMap<String, String> firstVoters,
      KvUsage usage,
      boolean quick) {
    GroupFounders file = new GroupFounders(node, Raft.get(system));
    Map<String, Map<String, String>> known = file.known();
    known.put(Shards.FIRST_GROUP, firstVoters);
    ShardSetup.Members members =
        (group, founders, machine) -> {
          boolean first = group.equals(Shards.FIRST_GROUP);
          SortedMap<String, String> voters = first ? firstVoters : file.members(group, founders);
          boolean joins = first ? node.joins() : file.joins(group);
          return Raft.get(system)
              .start(new GroupSpec(group, node.name(), voters, joins, machine, quick));
        };
    ShardSettings settings = ShardSettings.of(system.settings().config());
    StoreGroups groups = ID.apply(system);
    groups.node = node;
    groups.founders = file;
    groups.upkeep = new GroupUpkeep(system, node, settings.spreadLeaders());
    int slotsPort = node.ports().get(NodePort.SLOTS);
    groups.slots = new StoreSlots(new SlotMap.Node(node.name(), node.self().host(), slotsPort));
    groups.store =
        ShardedStore.start(
            system,
            new ShardSetup(
                settings, RaftClock.system(), new SecureRandom(), usage, known, members));
    return groups;
  }

  ShardedStore store() {
    return store;
  }

  @Override
  public String group() {
    return store.group();
  }

  @Override
  public void submit(List<? extends Call> calls) {
    store.submit(calls);
  }

  /** Takes the status of this node's members, some times a second. */
  void look(List<RaftStatus> all) {
    RaftStatus first = RoleGroup.find(all, Shards.FIRST_GROUP).orElseThrow();
    if (!first.configuration().isEmpty()) {
      members = first.configuration();
    }
    if (store.isSharded()) {
      others(all).forEach(founders::see);
      upkeep.step(first, others(all), store.placement().latest().groups());
    }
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
    for (var question : slots.update(node.addresses().resolve(members.voters()), alive)) {
      ask(question.address()).thenAccept(status -> slots.heard(question, status));
    }
  }

  /** Adds what the others need to this node's status. */
  void tell(ObjectNode status) {
    slots.tell(status.put(SHARDING, true));
  }

  private List<RaftStatus> others(List<RaftStatus> all) {
    return all.stream()
        .filter(
            member ->
                store.groups().contains(member.group())
                    && !member.group().equals(Shards.FIRST_GROUP))
        .toList();
  }

  private CompletableFuture<Optional<JsonNode>> ask(String address) {
    return StatusExchange.ask(system, address, ASK_LIMIT);
  }

  Optional<String> problem(List<RaftStatus> all) {
    return others(all).stream()
        .filter(member -> member.leader().isEmpty() || member.hasUnknownStorage())
        .findFirst()
        .map(
            member ->
                (member.leader().isEmpty()
                        ? "no leader known of the group "
                        : "no vote yet in the group ")
                    + member.group());
  }

  /**
   * All nodes found a new group, and one of an earlier version would apply the join differently.
   */
  CompletionStage<ShardConfiguration> join(List<String> names) {
    Configuration now = members;
    if (now.isEmpty() || now.isJoint()) {
      return CompletableFuture.failedFuture(
          new ShardException("the store's members are not settled", false));
    }
    if (!anyRowFitsAnEntry()) {
      return CompletableFuture.failedFuture(
          new ShardException(
              "troupe.raft.max-command-bytes must be 320 KiB above the largest key and value, so that shards can move",
              true));
    }
    boolean founds = !store.groups().containsAll(names);
    CompletionStage<Void> able = CompletableFuture.completedFuture(null);
    for (Map.Entry<String, String> member :
        (founds ? now.members() : Map.<String, String>of()).entrySet()) {
      able =
          able.thenAcceptBoth(
              ask(member.getValue()), (before, status) -> requireAble(member.getKey(), status));
    }
    return able.thenCompose(all -> store.admin().join(names, now.voters()));
  }

  private boolean anyRowFitsAnEntry() {
    Config config = system.settings().config();
    KvSettings limits = KvSettings.of(config);
    return RaftSettings.of(config).maxCommandBytes() - ENTRY_MARGIN
        >= (long) limits.maxKeyBytes() + limits.maxValueBytes();
  }

  private static void requireAble(String member, Optional<JsonNode> status) {
    if (status.isEmpty()) {
      throw new ShardException(member + " does not answer; a new group needs all nodes", false);
    } else if (!status.get().path("services").path(StoreService.NAME).path(SHARDING).asBoolean()) {
      throw new ShardException(member + " runs a version without shards: upgrade it first", true);
    }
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
