package dev.troupe.cluster;

import dev.troupe.cluster.voters.DataHolder;
import dev.troupe.cluster.voters.DataHolders;
import dev.troupe.cluster.voters.VoterGroups;
import dev.troupe.cluster.voters.Voters;
import dev.troupe.journal.disk.DiskJobs;
import dev.troupe.journal.disk.KeptSettings;
import dev.troupe.net.Address;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import dev.troupe.net.Network;
import dev.troupe.raft.Raft;
import dev.troupe.raft.version.ClusterVersion;
import dev.troupe.raft.version.Roster;
import dev.troupe.replicated.GroupSetup;
import dev.troupe.replicated.ReplicatedGroup;
import dev.troupe.replicated.ReplicatedSettings;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;

/**
 * What Troupe's systems share on one member of a Pekko cluster. Each part starts at its first use.
 * The application forms the cluster, and decides on downing.
 */
public final class ClusterNode implements Extension {
  private static final NodeExtensionId<ClusterNode> ID =
      new NodeExtensionId<>(
          system ->
              new ClusterNode(
                      system,
                      ClusterSettings.of(system),
                      node -> LaneOfMember.settings(system, node.name()),
                      ClusterNode::mastersOnVoters)
                  .serveVoters());

  private final ActorSystem<?> system;
  private final ClusterSettings settings;
  private final ClusterVersion version;
  private final OrderlyStop stop;
  private final VoterGroups groups;
  private final DataHolders holders;
  private final Supplier<DataLane> lane;
  private final Supplier<Remoting> remoting;
  private final Supplier<MemberDirectory> directory;
  private final Supplier<Network> network;
  private final Supplier<Masters> masters;
  private final Supplier<ReplicatedGroup> group = new Once<>(this::startGroup);

  /** False in a program that manages the voters itself. */
  private volatile boolean keepsVoters;

  private volatile int configuredVoters;

  /** The addresses of the nodes in the directory, by name; none until that has started. */
  private volatile Map<String, String> listed = Map.of();

  private ClusterNode(
      ActorSystem<?> system,
      ClusterSettings settings,
      Function<ClusterNode, LaneSettings> lane,
      Function<ClusterNode, Masters> masters) {
    this.system = system;
    this.settings = settings;
    this.version = ClusterVersion.get(system);
    this.holders = new DataHolders(settings, this::directory);
    this.stop = new OrderlyStop(system);
    this.groups = new VoterGroups(system, settings, settings::note);
    this.lane = new Once<>(() -> openLane(lane.apply(this)));
    this.remoting = new Once<>(() -> new Remoting(system, lane()));
    this.directory = new Once<>(this::startDirectory);
    this.network =
        new Once<>(
            () ->
                new ClusterNetwork(
                    system.settings().config(), lane(), remoting.get(), directory()));
    this.masters = new Once<>(() -> masters.apply(this));
  }

  /**
   * The one of this ActorSystem; the first call reads {@code troupe.cluster}.
   *
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   */
  public static ClusterNode get(ClassicActorSystemProvider system) {
    return ID.of(system);
  }

  /**
   * Starts it for a program that has settings of its own, before anything calls {@link #get}.
   *
   * @param masters called at their first use
   */
  @InternalApi
  public static ClusterNode start(
      ActorSystem<?> system,
      ClusterSettings settings,
      LaneSettings lane,
      Function<ClusterNode, Masters> masters) {
    return ID.start(system, typed -> new ClusterNode(typed, settings, node -> lane, masters));
  }

  /** The ActorSystem. */
  public ActorSystem<?> system() {
    return system;
  }

  /** Its name, its folder and the voters. */
  @InternalApi
  public ClusterSettings settings() {
    return settings;
  }

  /**
   * Shows and changes the cluster's voters, and retires members.
   *
   * @throws IllegalStateException on a node of {@code troupe}, which has {@code troupe members} for
   *     that
   */
  public Voters voters() {
    if (!keepsVoters) {
      throw new IllegalStateException("change this cluster's voters with `troupe members`");
    }
    return groups.admin();
  }

  /** Lets a program that manages the voters itself say how many its settings name. */
  @InternalApi
  public void expectVoters(int count) {
    configuredVoters = count;
  }

  /** Known before the cluster has formed. */
  @InternalApi
  public int expectedVoters() {
    return keepsVoters ? groups.voters().size() : configuredVoters;
  }

  /** Includes a system's data in {@link Voters#retire}. */
  @InternalApi
  public void holdsData(String role, DataHolder holder) {
    if (keepsVoters) {
      holders.add(role, holder);
    }
  }

  /** Starts Raft groups on the voters. */
  @InternalApi
  public VoterGroups groups() {
    return groups;
  }

  /** By which the other nodes know it, for as long as its folder lasts, at any address. */
  public String name() {
    return settings.name();
  }

  /** The folder of a system below the node's own, closed to other accounts. It may be missing. */
  public Path folder(String role) {
    return PrivateFolder.below(settings.data(), role);
  }

  /** For blocking work in a {@link #folder}, which must not outlast the ActorSystem. */
  @InternalApi
  public Executor diskJobs() {
    return DiskJobs.of(system());
  }

  /**
   * Pekko's remoting between members, and the {@link #lane} for the rest. All systems share it:
   * begin the names that you register with your system's.
   */
  public Network network() {
    return network.get();
  }

  /** What the {@link #network} has sent and got over Pekko's remoting; for metrics. */
  @InternalApi
  public RemotingCounters remotingCounters() {
    return remoting.get().counters();
  }

  /** The connections for bulk data, and for clients outside the cluster. */
  public DataLane lane() {
    return lane.get();
  }

  /** The address of an actor of this node, registered or not. */
  public Address address(String actor) {
    return lane().address(actor);
  }

  /** Which nodes there are, what they run, and which seem to have failed. */
  public Directory directory() {
    return directory.get();
  }

  /** Adds a role to this node in every {@link Directory}. */
  public void announce(String role) {
    directory.get().announce(role);
  }

  /** Runs what a cluster has only once, and knows where that is. */
  public Masters masters() {
    return masters.get();
  }

  /** Lets any actor of this node write to the masters' journal, also if the node has no vote. */
  @InternalApi
  public void openMastersJournal() {
    masters();
    if (!settings.isVoter()) {
      startJournal();
    }
  }

  /** For a voter, where Raft beats anyway. */
  void shareBeat() {
    remoting.get().share(Raft.get(system).beat());
  }

  void startJournal() {
    var unused = group.get();
  }

  /**
   * Closes a part when the node stops, before those that were added earlier. The part may block for
   * two seconds, and may find the ActorSystem ended.
   */
  public void atStop(AutoCloseable part) {
    stop.add(part);
  }

  /** The actors use the lane until they end, so it outlasts the orderly stop. */
  private DataLane openLane(LaneSettings where) {
    DataLane opened = DataLane.open(system, where);
    system.classicSystem().registerOnTermination(opened::close);
    return opened;
  }

  /** The others send over the remoting as soon as they hear of this node. */
  private MemberDirectory startDirectory() {
    var unused = remoting.get();
    MemberDirectory started = new MemberDirectory(system, address(""));
    started.subscribe(
        nodes -> {
          Map<String, String> now = new TreeMap<>();
          nodes.forEach((name, node) -> now.put(name, node.system().toString()));
          listed = now;
          version.checkAgain();
        });
    return started;
  }

  /** Lets the cluster version await these nodes, and all in the {@link #directory}. */
  @InternalApi
  public void followVersion(Supplier<Roster> roster) {
    version.setHost(() -> roster.get().awaiting(name(), listed), this::expel);
  }

  /** The cluster's version, as far as this node knows. */
  @InternalApi
  public int clusterVersion() {
    return version.current();
  }

  private void expel(String address) {
    if (listed.containsValue(address) || (keepsVoters && otherMembers().containsKey(address))) {
      Cluster.get(system).manager().tell(new Down(AddressFromURIString.parse(address)));
    }
  }

  /** The directory lacks the members that only use {@link ClusterRaft}. */
  private Map<String, Long> otherMembers() {
    Map<String, Long> others = new TreeMap<>();
    if (system.classicSystem().settings().HasCluster()) {
      for (var member : Cluster.get(system).state().getMembers()) {
        if (!member.status().equals(MemberStatus.down())) {
          others.put(member.address().toString(), member.uniqueAddress().longUid());
        }
      }
    }
    others.remove(system.address().toString());
    return others;
  }

  private ClusterNode serveVoters() {
    keepsVoters = true;
    Roster.Role ofVoter = settings.joins() ? Roster.Role.VOTER : Roster.Role.FOUNDER;
    Roster.Role role = settings.isVoter() ? ofVoter : Roster.Role.FOLLOWER;
    version.watchMembers(this::otherMembers);
    followVersion(() -> Roster.of(name(), role, groups.voters(), groups.voters()));
    atStop(groups.serve(holders));
    ReplicatedGroup.whenStarted(system, this::keepOnVoters);
    return this;
  }

  private void keepOnVoters(ReplicatedGroup journal) {
    journal.settings().self().ifPresent(member -> groups.register(journal.settings().group()));
    groups.subscribe(journal::follow);
  }

  private Masters mastersOnVoters() {
    KeptSettings.require(system.settings().config(), "troupe.masters.journal-plugin");
    return Masters.replicated(
        this, settings.isVoter() ? Optional.of(group.get()) : Optional.empty());
  }

  /** An application with a replicated journal of its own shares that group with the masters. */
  private ReplicatedGroup startGroup() {
    Optional<String> self = settings.isVoter() ? Optional.of(name()) : Optional.empty();
    ReplicatedSettings configured = ReplicatedSettings.of(system);
    if (!keepsVoters) {
      return ReplicatedGroup.get(system);
    }
    ReplicatedSettings onVoters = configured.withMembers(self, settings.voters(), settings.joins());
    return ReplicatedGroup.getOrStart(system, () -> GroupSetup.of(system, onVoters, groups::start));
  }
}
