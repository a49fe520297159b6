package dev.troupe.zookeeper;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.ClusterSettings;
import dev.troupe.cluster.Directory;
import dev.troupe.cluster.NodeExtensionId;
import dev.troupe.cluster.Once;
import dev.troupe.cluster.QuorumSpace;
import dev.troupe.journal.SyncTimes;
import dev.troupe.journal.TroupeJournal;
import dev.troupe.journal.budget.DiskBudget;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.StateMachine;
import dev.troupe.zookeeper.admin.ZooKeeperAdmin;
import dev.troupe.zookeeper.client.ClientSettings;
import dev.troupe.zookeeper.client.ZooKeeperClient;
import dev.troupe.zookeeper.port.ZooKeeperPort;
import io.netty.channel.ChannelPipeline;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.annotation.InternalApi;

/**
 * The coordination service on a member of a Pekko cluster. A voter has a member of its group, and a
 * port. Any other node has neither: its client connects to the voters' ports.
 */
public final class ZooKeeperNode implements Extension {
  /** The role of its voters in the cluster's directory. */
  public static final String ROLE = ZooKeeperMember.GROUP;

  private static final NodeExtensionId<ZooKeeperNode> ID =
      new NodeExtensionId<>(system -> configured(ClusterNode.get(system)));

  private static final String SECTION = "troupe.cluster.zookeeper.";

  /** Begins a further role, which ends with the host and the port for clients. */
  private static final String PORT_ROLE = "zookeeper at ";

  private static final long FIND_SECONDS = 30;
  private static final long CLOSE_SECONDS = 2;

  private final ClusterNode node;
  private final Optional<ZooKeeperMember> member;
  private final Optional<ZooKeeperAdmin> admin;
  private final CompletableFuture<String> connectString = new CompletableFuture<>();
  private final Supplier<ZooKeeperClient> client = new Once<>(this::openClient);
  private volatile ZooKeeperPort port;

  private ZooKeeperNode(ClusterNode node, Optional<ZooKeeperMember> member) {
    ActorSystem<?> system = node.system();
    this.node = node;
    this.member = member;
    this.admin =
        member.map(
            own ->
                new ZooKeeperAdmin(
                    system, own, () -> monitored(TroupeJournal.get(system).syncTimes())));
  }

  /**
   * The one of this ActorSystem. The first call starts it, and on a voter opens the port of {@code
   * troupe.cluster.zookeeper}; it does not wait for a leader.
   *
   * @throws java.io.UncheckedIOException if the port is taken
   */
  public static ZooKeeperNode get(ClassicActorSystemProvider system) {
    return ID.of(system);
  }

  /**
   * Starts a voter without a port, for a program that manages the voters itself. The parameters are
   * those of {@link ZooKeeperMember#start}.
   */
  @InternalApi
  public static ZooKeeperNode start(
      ClassicActorSystemProvider system, Function<Supplier<StateMachine>, GroupClient> group) {
    return ID.start(system, typed -> voter(ClusterNode.get(typed), group));
  }

  private static ZooKeeperNode voter(
      ClusterNode node, Function<Supplier<StateMachine>, GroupClient> group) {
    ZooKeeperSettings settings = ZooKeeperSettings.of(node.system().settings().config());
    Predicate<Directory.Node> votes =
        it -> it.roles().contains(ROLE) && !it.roles().contains(Directory.NO_VOTE);
    QuorumSpace space = new QuorumSpace(node, ROLE, () -> List.of(votes), QuorumSpace::minority);
    var member =
        ZooKeeperMember.start(
            node.system(), node.name(), settings, group, () -> space.refusal().isPresent());
    space.report(DiskBudget.of(node.system()).forLogged(ROLE, member::treeBytes), votes);
    node.announce(ROLE);
    return new ZooKeeperNode(node, Optional.of(member));
  }

  private static ZooKeeperNode configured(ClusterNode node) throws IOException {
    ClusterSettings cluster = node.settings();
    if (!cluster.isVoter()) {
      ZooKeeperNode other = new ZooKeeperNode(node, Optional.empty());
      node.directory().subscribe(nodes -> other.findPorts(nodes.values()));
      node.groups().subscribe(voters -> other.findPorts(node.directory().nodes().values()));
      return other;
    }
    Config config = node.system().settings().config();
    int number = config.getInt(SECTION + "port");
    if (number < 0 || number > 65535) {
      throw new ConfigException.BadValue(SECTION + "port", "must be 0 to 65535");
    }
    ZooKeeperNode voter =
        voter(node, machine -> node.groups().start(ZooKeeperMember.GROUP, machine));
    if (config.getBoolean(SECTION + "listen")) {
      voter.listen(config.getString(SECTION + "host"), number, connection -> {});
    }
    return voter;
  }

  /** While the service works, one of any majority is up. */
  private void findPorts(Collection<Directory.Node> nodes) {
    List<String> ports = nodes.stream().flatMap(this::reachablePorts).toList();
    if (ports.size() > node.groups().voters().size() / 2) {
      connectString.complete(String.join(",", ports));
    }
  }

  /** Another machine's loopback address would lead to this machine. */
  private Stream<String> reachablePorts(Directory.Node voter) {
    boolean here = voter.host().equals(node.address("").host()) || isLoopback(voter.host());
    return voter.roles().stream()
        .filter(role -> role.startsWith(PORT_ROLE))
        .map(role -> role.substring(PORT_ROLE.length()))
        .filter(address -> here || !isLoopback(address));
  }

  private static boolean isLoopback(String address) {
    return Stream.of("127.", "localhost", "[::1]").anyMatch(address::startsWith);
  }

  /** By ZooKeeper's keys, in milliseconds. All groups of the node share these syncs. */
  private static Map<String, Number> monitored(SyncTimes syncs) {
    Map<String, Number> values = new TreeMap<>();
    values.put("cnt_fsynctime", syncs.count());
    values.put("sum_fsynctime", syncs.total().toMillis());
    values.put("avg_fsynctime", syncs.total().toNanos() / 1e6 / Math.max(1, syncs.count()));
    values.put("max_fsynctime", syncs.longest().toMillis());
    values.put("fsync_threshold_exceed_count", syncs.slow());
    return values;
  }

  /**
   * Opens a voter's port, where {@link #get} has not; see {@link ZooKeeperPort#bind}. The node's
   * stop closes it.
   */
  public synchronized ZooKeeperPort listen(
      String host, int number, Consumer<ChannelPipeline> between) throws IOException {
    if (port != null) {
      throw new IllegalStateException("ZooKeeper's port is open already");
    }
    port = admin().bind(host, number, between);
    node.atStop(port);
    String named =
        InetAddress.getByName(host).isAnyLocalAddress()
            ? node.system().address().getHost().orElseThrow()
            : host;
    boolean bare = named.contains(":") && !named.startsWith("[");
    String address = (bare ? "[" + named + "]" : named) + ":" + port.port();
    node.announce(PORT_ROLE + address);
    connectString.complete(address);
    return port;
  }

  /**
   * The number of this node's port.
   *
   * @throws IllegalStateException if it has none, as a node without a vote
   */
  public int port() {
    if (port == null) {
      throw lacks("port");
    }
    return port.port();
  }

  /**
   * For a client with settings of its own: this voter's port, or those of a majority of the voters
   * at least. Fails if they are not known within 30 seconds.
   */
  public CompletionStage<String> connectString() {
    if (member.isPresent() && port == null) {
      return CompletableFuture.failedFuture(lacks("port"));
    }
    String why =
        "no majority of the voters has told of a port that this machine reaches ("
            + SECTION
            + "host)";
    return connectString
        .copy()
        .orTimeout(FIND_SECONDS, TimeUnit.SECONDS)
        .exceptionallyCompose(late -> CompletableFuture.failedFuture(new TimeoutException(why)));
  }

  /**
   * This node's one client, once it has a session; it proves no identity. The first call opens it,
   * and the node's stop ends its session. Ask again after a failure.
   */
  public CompletionStage<ZooKeeperClient> client() {
    return connectString()
        .thenApplyAsync(known -> client.get())
        .thenCompose(opened -> opened.whenConnected().thenApply(done -> opened));
  }

  private ZooKeeperClient openClient() {
    ZooKeeperClient opened = ZooKeeperClient.open(ClientSettings.of(connectString.join()));
    node.atStop(
        () -> opened.closeAsync().toCompletableFuture().get(CLOSE_SECONDS, TimeUnit.SECONDS));
    return opened;
  }

  /**
   * This voter's member, which makes and restores backups.
   *
   * @throws IllegalStateException on a node without a vote
   */
  public ZooKeeperMember member() {
    return member.orElseThrow(() -> lacks("member"));
  }

  /**
   * The commands of ZooKeeper's AdminServer at this voter.
   *
   * @throws IllegalStateException on a node without a vote
   */
  @InternalApi
  public ZooKeeperAdmin admin() {
    return admin.orElseThrow(() -> lacks("member"));
  }

  private IllegalStateException lacks(String what) {
    String why = member.isEmpty() ? "it has no vote" : SECTION + "listen is off";
    return new IllegalStateException("this node has no " + what + " of ZooKeeper: " + why);
  }
}
