package dev.troupe.shards;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.MovableMember;
import dev.troupe.raft.Raft;
import dev.troupe.raft.StateMachine;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;

/**
 * Starts a node's members of the store's groups, and the {@link GroupHost} that looks after them.
 */
final class NodeMembers implements ShardSetup.Members {
  private final ClusterNode node;
  private final StoreHost host;
  private final Raft raft;
  private final boolean votes;
  private final boolean quick;
  private final GroupFounders founders;
  private final Map<String, MovableMember> movable = new ConcurrentSkipListMap<>();

  NodeMembers(ClusterNode node, StoreHost host, boolean quick) {
    this.node = node;
    this.host = host;
    this.raft = Raft.get(node.system());
    this.votes = host.firstVoters().containsKey(node.name());
    this.quick = quick;
    SortedMap<String, String> addresses = new TreeMap<>(host.addresses());
    addresses.putIfAbsent(node.name(), node.system().address().toString());
    this.founders = new GroupFounders(node.settings(), addresses, raft);
  }

  /** The first group, and all that this node has had before. */
  Map<String, Map<String, String>> known() {
    Map<String, Map<String, String>> known = founders.known();
    known.put(Shards.FIRST_GROUP, host.firstVoters());
    return known;
  }

  @Override
  public GroupClient start(
      String group, Map<String, String> first, Supplier<StateMachine> machine) {
    if (!votes && Shards.staysOnVoters(group)) {
      return raft.connect(group);
    } else if (group.equals(Shards.FIRST_GROUP)) {
      return raft.start(
          new GroupSpec(group, node.name(), host.firstVoters(), host.joins(), machine, quick));
    }
    SortedMap<String, String> voters = founders.members(group, first);
    var spec = new GroupSpec(group, node.name(), voters, founders.joins(group), machine, quick);
    if (group.equals(Shards.CONTROLLER)) {
      return raft.start(spec);
    }
    MovableMember member = raft.startMovable(spec);
    raft.saveRounds(group);
    movable.put(group, member);
    return member.client();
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
}
