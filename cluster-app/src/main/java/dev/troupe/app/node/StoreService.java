package dev.troupe.app.node;

import com.typesafe.config.Config;
import dev.troupe.app.ops.ClusterView;
import dev.troupe.app.ops.NodePort;
import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.ClientPortTls;
import dev.troupe.net.tls.PemFiles;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftSettings;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.KvUsage;
import dev.troupe.raft.redis.RedisServer;
import dev.troupe.raft.redis.RedisSettings;
import dev.troupe.shards.ShardSettings;
import dev.troupe.shards.ShardedStore;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.channel.ChannelPipeline;
import java.net.BindException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The replicated store: this node's member of its group, and the Redis ports in front of it. */
final class StoreService implements NodeService {

  /** Its role. */
  static final String NAME = "store";

  private static final Duration BIND_LIMIT = Duration.ofSeconds(10);
  private static final Duration ASK_LIMIT = Duration.ofSeconds(5);
  private static final Duration STATUS_INTERVAL = Duration.ofMillis(500);

  /** After a node has come or gone, the others need two such steps to agree on the slots. */
  private static final Duration SLOTS_INTERVAL = Duration.ofMillis(200);

  /**
   * For answers that are under way when the node is told to stop. Above the default request
   * timeout: client libraries send again what a closed connection left unanswered.
   */
  private static final Duration GRACE = Duration.ofSeconds(2);

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void check(Config config) {
    RaftSettings raft = RaftSettings.of(config);
    KvSettings kv = KvSettings.of(config);
    RedisSettings.of(config);
    ShardSettings.of(config);
    if (kv.maxCommandBytes() >= raft.maxCommandBytes()) {
      throw new BadSetting(
          "troupe.kv.max-command-bytes", "must be below troupe.raft.max-command-bytes");
    }
  }

  /** True if this node's member knows who leads. */
  static boolean hasLeader(List<RaftStatus> members) {
    return members.stream().anyMatch(member -> isStore(member) && member.leader().isPresent());
  }

  private static boolean isStore(RaftStatus member) {
    return member.group().equals(ClusterView.STORE);
  }

  /** Starts the member and opens the ports. */
  @Override
  public Running start(NodeContext node) throws Exception {
    Config config = node.system().settings().config();
    RedisSettings redis = RedisSettings.of(config);
    KvSettings limits = KvSettings.of(config);
    KvUsage usage = new KvUsage();
    StoreGroups group =
        StoreGroups.start(
            node.system(),
            node.settings(),
            firstVoters(node.settings()),
            usage,
            redis.onMembersThread());
    Part part = new Part(node.system(), node.settings(), group);
    try {
      part.door = bind(group, redis, limits, usage, part);
      int slotsPort = node.settings().ports().get(NodePort.SLOTS);
      bound(part.door.openSlotsPort(slotsPort), NodePort.SLOTS, slotsPort);
      return part;
    } catch (Exception e) {
      part.close();
      throw e;
    }
  }

  /** Those of the listed nodes that play the store, by name and address. */
  private static SortedMap<String, String> firstVoters(NodeSettings settings) {
    SortedMap<String, String> voters = new TreeMap<>();
    for (Member member : settings.members().values()) {
      if (member.roles().contains(NAME)) {
        voters.put(member.name(), member.address());
      }
    }
    return voters;
  }

  private static RedisServer.Bound bind(
      GroupClient group, RedisSettings redis, KvSettings limits, KvUsage usage, Part part)
      throws Exception {
    Consumer<ChannelPipeline> tls = tls(part.system.settings().config());
    return bound(
        RedisServer.bind(
            part.system,
            group,
            redis,
            limits,
            usage,
            part.last::get,
            part::isRemoved,
            tls,
            part.revision::get),
        NodePort.REDIS,
        redis.port());
  }

  private static <T> T bound(CompletionStage<T> binding, NodePort kind, int port) throws Exception {
    try {
      return binding.toCompletableFuture().get(BIND_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      BindException failure =
          new BindException(
              "cannot listen at port %s (troupe.node.ports.%s)".formatted(port, kind.key()));
      failure.initCause(e.getCause());
      throw failure;
    }
  }

  /** With a certificate at hand clients may speak TLS. */
  private static Consumer<ChannelPipeline> tls(Config config) throws BadTlsFile {
    SettingsReader in = new SettingsReader(config);
    Optional<PemFiles> files = in.redisTls();
    return files.isPresent()
        ? new ClientPortTls("Redis", files.get(), in.bool("redis-tls.required"))
        : connection -> {};
  }

  /** What of it lives beside the member. */
  private static final class Part implements Running {

    private static final Logger LOG = LoggerFactory.getLogger(Part.class);

    private final ActorSystem<?> system;
    private final AtomicReference<Optional<RaftStatus>> last =
        new AtomicReference<>(Optional.empty());
    private final Cancellable refresh;
    private final Cancellable slotsRefresh;
    private final String self;
    private final StoredMembership membership;
    private final NodeSettings settings;
    private final Relocation relocation;
    private final StoreRevision revision;
    private final StoreGroups shards;
    private RedisServer.Bound door;

    Part(ActorSystem<?> system, NodeSettings settings, StoreGroups shards) {
      this.shards = shards;
      this.system = system;
      this.self = settings.name();
      this.settings = settings;
      this.relocation = new Relocation(system, settings);
      this.membership = new StoredMembership(self, settings.data(), settings.joins());
      this.revision = new StoreRevision(self, settings.data());
      // At once: a log that is still empty shows that the group may be new.
      Raft.get(system).status(ASK_LIMIT).thenAccept(this::remember);
      this.refresh =
          system
              .scheduler()
              .scheduleWithFixedDelay(
                  STATUS_INTERVAL, STATUS_INTERVAL, this::poll, system.executionContext());
      this.slotsRefresh =
          system
              .scheduler()
              .scheduleWithFixedDelay(
                  SLOTS_INTERVAL, SLOTS_INTERVAL, shards::lookAtCluster, system.executionContext());
    }

    private void poll() {
      Raft.get(system).status(STATUS_INTERVAL).thenAccept(this::remember);
      revision.toAsk().forEach(this::askRevision);
    }

    private void askRevision(String member, String address) {
      StatusExchange.ask(system, address, ASK_LIMIT)
          .thenAccept(
              answer ->
                  answer.ifPresent(
                      status -> revision.heard(member, status.path("services").path(NAME))));
    }

    private void remember(List<RaftStatus> members) {
      Optional<RaftStatus> store = members.stream().filter(StoreService::isStore).findFirst();
      last.set(store);
      shards.look(members);
      store.ifPresent(membership::update);
      store.ifPresent(relocation::step);
      store.ifPresent(status -> revision.update(status.configuration(), status.lastIndex()));
    }

    private boolean isRemoved() {
      return membership.get() == Membership.REMOVED;
    }

    @Override
    public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
      remember(groups);
      Optional<RaftStatus> store = groups.stream().filter(StoreService::isStore).findFirst();
      ServiceStatus status =
          store
              .flatMap(this::whyWithoutVote)
              .or(() -> membership.get().problem(hasLeader(groups)))
              .or(revision::problem)
              .or(() -> shards.problem(groups))
              .map(ServiceStatus::unready)
              .orElseGet(ServiceStatus::ready);
      status
          .details()
          .put("unknownStorage", store.filter(RaftStatus::hasUnknownStorage).isPresent());
      shards.tell(status.details());
      revision.tell(status.details());
      return CompletableFuture.completedFuture(status);
    }

    private Optional<String> whyWithoutVote(RaftStatus store) {
      if (store.hasUnknownStorage()) {
        return Optional.of(
            "its storage is not yet known to the group: no vote until a leader has brought it up to date"
                + (store.leader().isPresent() ? "" : "; no leader known (docs/backup.md)"));
      }
      return membership.catchesUp(store)
          ? Optional.of("is being sent the log, which does not name it yet")
          : Relocation.problem(settings, store.configuration());
    }

    @Override
    public List<String> actors() {
      return Stream.concat(
              Raft.get(system).actorNames(ClusterView.STORE).stream(),
              Stream.of(ShardedStore.ROUTER))
          .toList();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
      Raft raft = Raft.get(system);
      String store = ClusterView.STORE;
      Gauge.builder("troupe.raft.client.calls", raft, of -> of.clientQueue(store).calls())
          .description("Unanswered calls of this node's client")
          .tag("group", store)
          .register(registry);
      Gauge.builder("troupe.raft.client.calls.bytes", raft, of -> of.clientQueue(store).bytes())
          .description("Bytes of the client's unanswered calls")
          .tag("group", store)
          .register(registry);
      Gauge.builder(
              "troupe.shards.transfers", shards, of -> of.store().placement().transfers().size())
          .description("Shards that still have to move to another group")
          .register(registry);
      RoleChanges.begin(registry, store, self);
    }

    @Override
    public void close() {
      refresh.cancel();
      slotsRefresh.cancel();
      if (door == null) {
        return;
      }
      try {
        door.close(GRACE).toCompletableFuture().get(2 * GRACE.toMillis(), TimeUnit.MILLISECONDS);
      } catch (ExecutionException | TimeoutException e) {
        LOG.warn("the Redis port was not closed in good order", e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
