package dev.troupe.shards;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.MemberAddresses;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftClock;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.RaftStatus.RoleName;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.KvUsage;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A voter's part of the store: a member of each group. */
final class StoreMembers implements StorePart {
  private static final Duration FIRST_LOOK_LIMIT = Duration.ofSeconds(5);
  private static final Duration LOOK_AGAIN = Duration.ofMillis(500);

  private final ClusterNode node;
  private final StoreHost host;
  private final KvUsage usage;
  private final long maxBytes;
  private final GroupFounders founders;
  private final GroupUpkeep upkeep;
  private final StoreRevision revision;
  private final ShardedStore store;
  private volatile List<RaftStatus> last = List.of();
  private volatile Configuration members = Configuration.NONE;

  private StoreMembers(ClusterNode node, StoreHost host, KvUsage usage, boolean quick) {
    ActorSystem<?> system = node.system();
    Raft raft = Raft.get(system);
    ShardSettings settings = ShardSettings.of(system.settings().config());
    this.node = node;
    this.host = host;
    this.usage = usage;
    this.maxBytes = KvSettings.of(system.settings().config()).maxBytes();
    this.founders = new GroupFounders(node.settings(), host.addresses(), raft);
    var addresses = new MemberAddresses(node.name(), host.addresses(), host.joins());
    this.upkeep = new GroupUpkeep(raft, node.name(), addresses, settings.spreadLeaders());
    this.revision = new StoreRevision(node.name(), node.settings().data());
    Map<String, Map<String, String>> known = founders.known();
    known.put(Shards.FIRST_GROUP, host.firstVoters());
    ShardSetup.Members own =
        (group, first, machine) -> {
          boolean isFirst = group.equals(Shards.FIRST_GROUP);
          var voters = isFirst ? host.firstVoters() : founders.members(group, first);
          boolean joins = isFirst ? host.joins() : founders.joins(group);
          return raft.start(new GroupSpec(group, node.name(), voters, joins, machine, quick));
        };
    this.store =
        ShardedStore.start(
            system,
            new ShardSetup(settings, RaftClock.system(), new SecureRandom(), usage, known, own));
  }

  /** Starts the first group, and all that this node has had before. */
  static StoreMembers start(ClusterNode node, StoreHost host, KvUsage usage, boolean quick) {
    StoreMembers part = new StoreMembers(node, host, usage, quick);
    ActorSystem<?> system = node.system();
    // At once: a log that is still empty shows that the group may be new.
    Raft.get(system).status(FIRST_LOOK_LIMIT).thenAccept(part::look);
    Behavior<StoreReport.Ask> reporter =
        Behaviors.receiveMessage(
            ask -> {
              ask.replyTo().tell(part.report());
              return Behaviors.same();
            });
    system.systemActorOf(reporter, StoreReport.REPORTER, Props.empty());
    var polling =
        system
            .scheduler()
            .scheduleWithFixedDelay(LOOK_AGAIN, LOOK_AGAIN, part::poll, system.executionContext());
    node.atStop(polling::cancel);
    return part;
  }

  private void poll() {
    Raft.get(node.system()).status(LOOK_AGAIN).thenAccept(this::look);
    revision
        .toAsk()
        .forEach(
            (member, address) ->
                host.askVersion(address)
                    .thenAccept(told -> told.ifPresent(it -> revision.heard(member, it))));
  }

  static RaftStatus first(List<RaftStatus> all) {
    return all.stream().filter(StoreMembers::isFirst).findFirst().orElseThrow();
  }

  private static boolean isFirst(RaftStatus member) {
    return member.group().equals(Shards.FIRST_GROUP);
  }

  @Override
  public void look(List<RaftStatus> all) {
    List<String> groups = store.groups();
    List<RaftStatus> own = all.stream().filter(it -> groups.contains(it.group())).toList();
    RaftStatus first = first(own);
    if (!first.configuration().isEmpty()) {
      members = first.configuration();
    }
    revision.update(first.configuration(), first.lastIndex());
    last = own;
    own.forEach(host::onStatus);
    if (store.isSharded()) {
      List<RaftStatus> others = own.stream().filter(it -> !isFirst(it)).toList();
      others.forEach(founders::see);
      groups.stream()
          .filter(group -> !group.equals(Shards.CONTROLLER))
          .forEach(Raft.get(node.system())::saveRounds);
      upkeep.step(first, others, store.placement().latest().groups());
    }
  }

  /**
   * A member's notice tells of its lead at once; only its status tells that it has fallen silent.
   */
  private StoreReport report() {
    SortedMap<String, Long> leads = new TreeMap<>();
    for (RaftStatus own : last) {
      if (own.role() != RoleName.STOPPED && !own.configuration().isEmpty()) {
        store.known().termOfLead(own.group()).ifPresent(term -> leads.put(own.group(), term));
      }
    }
    return new StoreReport(
        node.name(),
        node.system().address().toString(),
        members,
        leads,
        leads.containsKey(Shards.CONTROLLER)
            ? Optional.of(Wire.bytes(store.placement()))
            : Optional.empty(),
        version(),
        usage.figures(maxBytes));
  }

  @Override
  public Optional<String> problem() {
    if (member().flatMap(RaftStatus::leader).isEmpty()) {
      return Optional.of("no leader known");
    }
    return revision.problem().or(this::problemOfFurtherGroups);
  }

  private Optional<String> problemOfFurtherGroups() {
    return last.stream()
        .filter(own -> !isFirst(own) && (own.leader().isEmpty() || own.hasUnknownStorage()))
        .findFirst()
        .map(
            own ->
                (own.leader().isEmpty()
                        ? "no leader known of the group "
                        : "no vote yet in the group ")
                    + own.group());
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
  public StoreVersion version() {
    return revision.version();
  }

  @Override
  public int revision() {
    return revision.get();
  }

  @Override
  public String actor() {
    return StoreReport.REPORTER;
  }
}
