package dev.troupe.shards.node;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.journal.disk.TextFile;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftClock;
import dev.troupe.raft.StateMachine;
import dev.troupe.raft.kv.KvUsage;
import dev.troupe.raft.role.MovableMember;
import dev.troupe.shards.ShardSettings;
import dev.troupe.shards.ShardSetup;
import dev.troupe.shards.ShardedStore;
import dev.troupe.shards.Shards;
import dev.troupe.shards.protocol.Hosting;
import dev.troupe.shards.router.Groups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a node's members of the store's groups, and the {@link GroupHost} that looks after them.
 */
final class NodeMembers implements ShardSetup.Members {
  private static final Logger LOG = LoggerFactory.getLogger(NodeMembers.class);

  private final ClusterNode node;
  private final StoreHost host;
  private final Raft raft;
  private final boolean votes;
  private final boolean quick;
  private final GroupFounders founders;
  private final Map<String, MovableMember> movable = new ConcurrentSkipListMap<>();

  /** Known before any log is read. A node without a vote has members only in a spread store. */
  private volatile boolean spread;

  NodeMembers(ClusterNode node, StoreHost host, boolean quick) {
    this.node = node;
    this.host = host;
    this.raft = Raft.get(node.system());
    this.votes = host.firstVoters().containsKey(node.name());
    this.quick = quick;
    this.spread = !votes || Files.exists(spreadFile());
    SortedMap<String, String> addresses = new TreeMap<>(host.addresses());
    addresses.putIfAbsent(node.name(), node.system().address().toString());
    this.founders = new GroupFounders(node.settings(), addresses, raft);
  }

  /** Starts the first group, and all that this node has had before. */
  ShardedStore startStore(KvUsage usage) {
    Map<String, Map<String, String>> known = founders.known();
    known.put(Shards.FIRST_GROUP, host.firstVoters());
    ShardSettings settings = ShardSettings.of(node.system().settings().config());
    return ShardedStore.start(
        node.system(),
        new ShardSetup(settings, RaftClock.system(), new SecureRandom(), usage, known, this));
  }

  @Override
  public GroupClient start(
      String group, Map<String, String> first, Supplier<StateMachine> machine) {
    if (!votes && Shards.staysOnVoters(group)) {
      return raft.connect(group);
    } else if (group.equals(Shards.FIRST_GROUP)) {
      return host.startFirst(raft, spec(group, host.firstVoters(), host.joins(), machine));
    }
    SortedMap<String, String> voters = founders.members(group, first);
    var spec = spec(group, voters, founders.joins(group), machine);
    if (group.equals(Shards.CONTROLLER)) {
      return raft.start(spec);
    }
    MovableMember member = raft.startMovable(spec, () -> !spread);
    raft.saveRounds(group);
    movable.put(group, member);
    return member.client();
  }

  private Path spreadFile() {
    return node.settings().data().resolve("store.spread");
  }

  /** Whether the store is spread, by this news of the controller or by an earlier one. */
  synchronized boolean isSpread(Hosting heard) {
    if (!spread && heard.spread()) {
      spread = true;
      try {
        TextFile.replace(spreadFile(), "The controller chooses the nodes of the store's groups.\n");
      } catch (IOException e) {
        LOG.warn("cannot write {}", spreadFile(), e);
      }
    }
    return spread;
  }

  GroupFounders founders() {
    return founders;
  }

  void startHost(Groups groups, Supplier<Map<String, String>> voters) {
    ActorSystem<?> system = node.system();
    ActorRefResolver resolver = ActorRefResolver.get(system);
    HostSetup setup =
        new HostSetup(
            node.name(),
            system.address().toString(),
            votes,
            HostSetup.Settings.of(system.settings().config()),
            movable,
            voters,
            (address, message) ->
                resolver.resolveActorRef(address + "/system/" + GroupHost.NAME).tell(message),
            founders::see);
    system.systemActorOf(GroupHost.create(groups, setup), GroupHost.NAME, Props.empty());
  }

  private GroupSpec spec(
      String group,
      SortedMap<String, String> voters,
      boolean joins,
      Supplier<StateMachine> machine) {
    return new GroupSpec(
        group, node.name(), voters, joins, machine, quick, false, Optional.empty());
  }
}
