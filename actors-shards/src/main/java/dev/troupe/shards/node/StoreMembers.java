package dev.troupe.shards.node;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.RaftStatus.RoleName;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.KvUsage;
import dev.troupe.raft.transport.MemberAddresses;
import dev.troupe.raft.transport.MemberGate;
import dev.troupe.shards.ShardedStore;
import dev.troupe.shards.Shards;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorSystem;

/** A voter's part of the store: a member of the first group, of the controller, and of others. */
public final class StoreMembers implements StorePart {
  private static final Duration FIRST_CHECK_LIMIT = Duration.ofSeconds(5);

  private final ClusterNode node;
  private final StoreHost host;
  private final KvUsage usage;
  private final long maxBytes;
  private final NodeMembers own;
  private final MemberAddresses addresses;
  private final GroupUpkeep upkeep;
  private final ShardedStore store;
  private volatile List<RaftStatus> last = List.of();
  private volatile Configuration members = Configuration.NONE;

  private StoreMembers(ClusterNode node, StoreHost host, KvUsage usage, boolean quick) {
    ActorSystem<?> system = node.system();
    Raft raft = Raft.get(system);
    this.node = node;
    this.host = host;
    this.usage = usage;
    this.maxBytes = KvSettings.of(system.settings().config()).maxBytes();
    this.own = new NodeMembers(node, host, quick);
    this.addresses = new MemberAddresses(node.name(), host.addresses(), host.joins());
    this.store = own.startStore(usage);
    this.upkeep = new GroupUpkeep(raft, node.name(), addresses, store);
  }

  /** Starts the first group, and all that this node has had before. */
  public static StoreMembers start(ClusterNode node, StoreHost host, KvUsage usage, boolean quick) {
    StoreMembers part = new StoreMembers(node, host, usage, quick);
    ActorSystem<?> system = node.system();
    // At once, as the feed of statuses begins only after its interval.
    Raft.get(system).status(FIRST_CHECK_LIMIT).thenAccept(part::check);
    StoreReport.serve(system, part::report);
    part.own.startHost(part.store.known(), part::votersToTell);
    var polling = Raft.get(system).followStatus(part::check);
    node.atStop(polling::cancel);
    return part;
  }

  /** A heartbeat would draw this name's groups to a node that may be a copy. */
  private Map<String, String> votersToTell() {
    return MemberGate.of(node.system()).isOpen() ? addresses.resolve(members.voters()) : Map.of();
  }

  static RaftStatus first(List<RaftStatus> all) {
    return all.stream().filter(StoreMembers::isFirst).findFirst().orElseThrow();
  }

  private static boolean isFirst(RaftStatus member) {
    return member.group().equals(Shards.FIRST_GROUP);
  }

  @Override
  public void check(List<RaftStatus> all) {
    List<String> groups = store.groups();
    List<RaftStatus> here = all.stream().filter(it -> groups.contains(it.group())).toList();
    RaftStatus first = first(here);
    if (!first.configuration().isEmpty()) {
      members = first.configuration();
    }
    last = here;
    boolean spread = own.isSpread(store.hosting());
    List<RaftStatus> onVoters =
        here.stream().filter(it -> !spread || Shards.staysOnVoters(it.group())).toList();
    onVoters.forEach(host::onStatus);
    if (store.isSharded()) {
      List<RaftStatus> others = onVoters.stream().filter(it -> !isFirst(it)).toList();
      others.forEach(own.founders()::see);
      host.onFurtherGroups(others.stream().map(RaftStatus::group).toList());
      Raft.get(node.system()).saveRounds(Shards.FIRST_GROUP);
      upkeep.step(first, others);
    }
  }

  /**
   * A member's notice tells of its lead at once; only its status tells that it has fallen silent.
   */
  private StoreReport report() {
    SortedMap<String, Long> leads = new TreeMap<>();
    for (RaftStatus one : last) {
      if (Shards.staysOnVoters(one.group())
          && one.role() != RoleName.STOPPED
          && !one.configuration().isEmpty()) {
        store.known().termOfLead(one.group()).ifPresent(term -> leads.put(one.group(), term));
      }
    }
    return new StoreReport(
        node.name(),
        node.system().address().toString(),
        asConfigured(members),
        leads,
        new StoreReport.Serving(loading(one -> one.role() == RoleName.LEADER).orElse(null)),
        usage.figures(maxBytes));
  }

  /** In a copy of a cluster, the log at first names the original's voters. */
  private Configuration asConfigured(Configuration logged) {
    return addresses.hasMoved(logged.members())
        ? new Configuration(
            addresses.asConfigured(logged.voters()),
            addresses.asConfigured(logged.outgoing()),
            addresses.asConfigured(logged.learners()))
        : logged;
  }

  @Override
  public Optional<String> problem() {
    if (member().flatMap(RaftStatus::leader).isEmpty()) {
      return loading().or(() -> Optional.of("no leader known"));
    }
    return loading()
        .or(() -> StorePart.problemOfVersion(node.system()))
        .or(this::problemOfFurtherGroups)
        .or(store.known()::problem);
  }

  @Override
  public Optional<String> loading() {
    return loading(any -> true);
  }

  private Optional<String> loading(Predicate<RaftStatus> which) {
    return StorePart.loading(last.stream().filter(which));
  }

  private Optional<String> problemOfFurtherGroups() {
    return last.stream()
        .filter(one -> !isFirst(one) && (one.leader().isEmpty() || one.hasUnknownStorage()))
        .filter(one -> !store.known().isElsewhere(one.group()))
        .findFirst()
        .map(
            one ->
                (one.leader().isEmpty()
                        ? "no leader known of the group "
                        : "no vote yet in the group ")
                    + one.group());
  }

  @Override
  public Optional<RaftStatus> member() {
    return last.stream().filter(StoreMembers::isFirst).findFirst();
  }

  @Override
  public ShardedStore store() {
    return store;
  }

  @Override
  public Configuration members() {
    return members;
  }

  @Override
  public String actor() {
    return StoreReport.REPORTER;
  }
}
