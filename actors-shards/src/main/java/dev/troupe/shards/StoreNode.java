package dev.troupe.shards;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Directory;
import dev.troupe.cluster.NodeExtensionId;
import dev.troupe.cluster.PortBinding;
import dev.troupe.cluster.QuorumSpace;
import dev.troupe.journal.budget.DiskBudget;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftSettings;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.KvUsage;
import dev.troupe.raft.redis.RedisServer;
import dev.troupe.raft.redis.RedisSettings;
import dev.troupe.raft.redis.sentinel.SentinelSettings;
import dev.troupe.shards.node.ClusterHost;
import dev.troupe.shards.node.GroupHost;
import dev.troupe.shards.node.GroupJoins;
import dev.troupe.shards.node.HostSetup;
import dev.troupe.shards.node.SentinelPeers;
import dev.troupe.shards.node.StoreForwarding;
import dev.troupe.shards.node.StoreHost;
import dev.troupe.shards.node.StoreMembers;
import dev.troupe.shards.node.StorePart;
import dev.troupe.shards.node.SubscriberCount;
import dev.troupe.shards.protocol.Hosting;
import io.netty.channel.ChannelPipeline;
import java.io.IOException;
import java.net.BindException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.LoggerFactory;

/**
 * The store on a member of a Pekko cluster, and its Redis port. A voter has a member of each of the
 * store's groups, until the store is {@linkplain #spread spread}. Any node serves any key, with the
 * same guarantees.
 *
 * <p>{@link #client} takes the bytes of {@code KvCommand.encode}, and does not check {@code
 * troupe.kv.max-bytes}. On a full disk it refuses plain writes, but passes on transactions, scripts
 * and numbered calls. Open or resume a session at the node that takes its commands.
 */
public final class StoreNode implements Extension {
  /** Its role in the cluster's directory. */
  public static final String ROLE = StoreHost.ROLE;

  private static final NodeExtensionId<StoreNode> ID =
      new NodeExtensionId<>(system -> configured(ClusterNode.get(system)));

  private static final Duration CHECK_AGAIN = Duration.ofMillis(50);

  /**
   * For answers that are under way when the node is told to stop. Longer than an election: client
   * libraries send again what a closed connection left unanswered.
   */
  private static final Duration GRACE = Duration.ofSeconds(2);

  private final ClusterNode node;
  private final StoreHost host;
  private final Config config;
  private final KvUsage usage = new KvUsage();
  private final StorePart part;
  private final AtomicReference<RedisServer.Bound> port = new AtomicReference<>();

  private StoreNode(ClusterNode node, StoreHost host) {
    this.node = node;
    this.host = host;
    this.config = node.system().settings().config();
    check(config);
    boolean quick = RedisSettings.of(config).onMembersThread();
    if (host.firstVoters().containsKey(node.name())) {
      part = StoreMembers.start(node, host, usage, quick);
      node.announce(ROLE);
    } else {
      part = StoreForwarding.start(node, host, usage, quick);
    }
    usage.followLoading(part::loading);
    SubscriberCount.serve(
        node.system(),
        question ->
            Optional.ofNullable(port.get())
                .map(open -> open.countSubscribers(question))
                .orElse(Map.of()));
    SentinelPeers.serve(node, () -> Optional.ofNullable(port.get()));
    QuorumSpace space = new QuorumSpace(node, ROLE, this::groups, QuorumSpace::minority);
    space.report(
        DiskBudget.of(node.system()).forLogged(ROLE, () -> usage.figures(0).bytes()), any -> true);
    usage.limitGrowth(space::refusal);
  }

  /** The voters, and each group of a spread store. */
  private List<Predicate<Directory.Node>> groups() {
    List<Predicate<Directory.Node>> all = new ArrayList<>();
    all.add(it -> it.roles().contains(ROLE) && !it.roles().contains(Directory.NO_VOTE));
    for (Hosting.Members members : client().hosting().groups().values()) {
      all.add(it -> members.wanted().contains(it.name()));
    }
    return all;
  }

  /**
   * The one of this ActorSystem. The first call starts it and opens the port of {@code
   * troupe.redis}; it does not wait for a leader.
   *
   * @throws java.io.UncheckedIOException if the port is taken
   */
  public static StoreNode get(ClassicActorSystemProvider system) {
    return ID.of(system);
  }

  /** Empty until {@link #get} or {@link #start} was called. */
  @InternalApi
  public static Optional<StoreNode> ifStarted(ActorSystem<?> system) {
    return system.hasExtension(ID) ? Optional.of(get(system)) : Optional.empty();
  }

  /** Starts it without a port, for a program that manages the voters itself. */
  @InternalApi
  public static StoreNode start(ClassicActorSystemProvider system, StoreHost host) {
    return ID.start(system, typed -> new StoreNode(ClusterNode.get(typed), host));
  }

  private static StoreNode configured(ClusterNode node) throws IOException {
    StoreNode store = new StoreNode(node, new ClusterHost(node));
    node.holdsData(ROLE, new GroupHandover(store));
    if (!node.settings().isVoter()) {
      node.announce(SubscriberCount.ROLE);
    }
    if (store.config.getBoolean("troupe.cluster.redis.listen")) {
      store.listen(store.client(), connection -> {});
    }
    return store;
  }

  /** Throws an exception that names the key, if a setting of the store is wrong. */
  @InternalApi
  public static void check(Config config) {
    RedisSettings.of(config);
    SentinelSettings.of(config);
    ShardSettings.of(config);
    HostSetup.Settings.of(config);
    KvSettings limits = KvSettings.of(config);
    if (limits.maxKeyBytes() + limits.maxValueBytes()
        >= RaftSettings.of(config).maxCommandBytes()) {
      throw new ConfigException.Generic(
          "troupe.kv.max-value-bytes: with max-key-bytes it must be below troupe.raft.max-command-bytes");
    }
  }

  /**
   * Opens the Redis port, where {@link #get} has not.
   *
   * @param front {@link #client}, or something before it
   * @param between adds something between a new socket and the protocol, such as TLS
   */
  public synchronized RedisServer.Bound listen(GroupClient front, Consumer<ChannelPipeline> between)
      throws IOException {
    if (port.get() != null) {
      throw new IllegalStateException("the Redis port is open already");
    }
    RedisSettings redis = RedisSettings.of(config);
    var binding =
        RedisServer.bind(
            node.system(),
            front,
            redis,
            KvSettings.of(config),
            usage,
            part::member,
            host::isRemoved,
            between);
    String where = redis.host() + ":" + redis.port() + " (troupe.redis.port)";
    try {
      port.set(PortBinding.await(binding, where));
    } catch (BindException e) {
      if (e.getCause() instanceof RedisSettings.InvalidSetting invalid) {
        throw invalid;
      }
      throw e;
    }
    port.get().countWith(new SubscriberCount(node));
    node.atStop(this::closePort);
    return port.get();
  }

  /**
   * The number of the Redis port.
   *
   * @throws IllegalStateException if this node has none
   */
  public int port() {
    return openPort().port();
  }

  private RedisServer.Bound openPort() {
    return Optional.ofNullable(port.get())
        .orElseThrow(() -> new IllegalStateException("this node's Redis port is not open"));
  }

  /**
   * Opens a port for clients of Redis Sentinel, with the host, password and TLS of the Redis port.
   * Call it on each voter.
   *
   * @param number 0 for any that is free
   * @return the port's number
   * @throws IllegalStateException if this node has no Redis port, or has a Sentinel port already
   */
  public synchronized int listenAsSentinel(int number) throws IOException {
    if (openPort().sentinelPort() != 0) {
      throw new IllegalStateException("the Sentinel port is open already");
    }
    String masterName = SentinelSettings.of(config).masterName();
    return PortBinding.await(
        openPort().openSentinelPort(number, masterName, new SentinelPeers(node, host, part)),
        "port " + number);
  }

  /** Waits up to two seconds for the answers that are under way. The node's stop calls it. */
  @InternalApi
  public void closePort() {
    RedisServer.Bound open = port.getAndSet(null);
    if (open == null) {
      return;
    }
    try {
      open.close(GRACE).toCompletableFuture().get(2 * GRACE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      // No constant: a node checks its settings before it opens its log.
      LoggerFactory.getLogger(StoreNode.class)
          .warn("the Redis port was not closed in good order", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Takes {@link dev.troupe.raft.kv.KvCommand}s without a socket, and moves shards. */
  public ShardedStore client() {
    return part.store();
  }

  /**
   * Adds groups, and balances the shards. They live on all voters, or on the emptiest nodes of a
   * spread store. The first join cannot be undone.
   */
  public CompletionStage<ShardConfiguration> join(List<String> groups) {
    return new GroupJoins(node.system(), part).join(groups);
  }

  /**
   * Lets each group but the first live on so many of the store's nodes, with or without a vote. The
   * controller chooses them, and moves members when nodes come and {@linkplain ShardAdmin#retire
   * go}. It cannot be undone, but a later call may name another number.
   *
   * @param copies 3 to 9
   * @return completes when the controller knows the nodes, so that a {@link #join} can follow;
   *     fails with a {@link ShardException}, as when a voter is down
   */
  public CompletionStage<Void> spread(int copies) {
    return new GroupJoins(node.system(), part).spread(copies);
  }

  /** Why this node cannot serve all commands now; empty if it can. Up to a second old. */
  public Optional<String> problem() {
    return part.problem();
  }

  /** The {@link #problem}, if it is that a group is still loading. */
  @InternalApi
  public Optional<String> loading() {
    return part.loading();
  }

  /** How many commands the port has refused for a limit. */
  @InternalApi
  public long refusals() {
    return usage.refusals().get();
  }

  /** Whether the keys fill {@code troupe.kv.max-bytes}, so that the port refuses more. */
  @InternalApi
  public boolean isFull() {
    return usage.bytes() > usage.maxBytes(KvSettings.of(config).maxBytes());
  }

  /**
   * Completes once there is no {@link #problem}, or fails with a TimeoutException that tells it.
   */
  public CompletionStage<StoreNode> whenReady(Duration limit) {
    CompletableFuture<StoreNode> ready = new CompletableFuture<>();
    checkUntil(ready, System.nanoTime(), limit);
    return ready;
  }

  /** Not by the ActorSystem's scheduler, whose end would leave the caller waiting. */
  private void checkUntil(CompletableFuture<StoreNode> ready, long since, Duration limit) {
    Optional<String> problem = problem();
    if (problem.isEmpty()) {
      ready.complete(this);
    } else if (Duration.ofNanos(System.nanoTime() - since).compareTo(limit) >= 0) {
      ready.completeExceptionally(new TimeoutException("the store is not ready: " + problem.get()));
    } else {
      CompletableFuture.delayedExecutor(CHECK_AGAIN.toMillis(), TimeUnit.MILLISECONDS)
          .execute(() -> checkUntil(ready, since, limit));
    }
  }

  /** The store's members, as far as this node knows. */
  public Configuration members() {
    return part.members();
  }

  /** Brings {@link #problem} up to date with a {@link Raft#status} that the caller has at hand. */
  @InternalApi
  public void look(List<RaftStatus> members) {
    part.check(members);
  }

  /** The actors below {@code /system} without which this node serves nobody. */
  @InternalApi
  public List<String> actors() {
    List<String> all = new ArrayList<>(Raft.get(node.system()).actorNames(Shards.FIRST_GROUP));
    all.addAll(List.of(ShardedStore.ROUTER, GroupHost.NAME, part.actor()));
    return all;
  }
}
