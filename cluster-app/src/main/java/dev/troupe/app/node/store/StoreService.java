package dev.troupe.app.node.store;

import com.typesafe.config.Config;
import dev.troupe.app.metrics.Meters;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.app.node.health.RoleChanges;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.app.status.ClusterView;
import dev.troupe.cluster.PortBinding;
import dev.troupe.cluster.voters.Handover;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.redis.RedisServer;
import dev.troupe.shards.StoreNode;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.channel.ChannelPipeline;
import java.net.BindException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The replicated store: this node's members or its way to the voters, and the Redis ports in front
 * of it.
 */
@ServiceSpec(
    role = StoreNode.ROLE,
    settings = "shards",
    ports = {
      @ServiceSpec.Port(name = "redis", number = 7410, section = "troupe.redis"),
      @ServiceSpec.Port(name = "slots", number = 7416, section = "troupe.redis"),
      @ServiceSpec.Port(name = "sentinel", number = 17414, section = "troupe.redis")
    },
    commands = {"dev.troupe.app.kv.cli.KvCommand", "dev.troupe.app.kv.cli.ShardsCommand"},
    simulations = "dev.troupe.app.kv.cli.SimRaftCommand",
    backup =
        @ServiceSpec.Backup(
            by = "dev.troupe.app.backup.services.KeyBackup",
            file = "store.bak",
            things = "keys"))
public final class StoreService implements NodeService {

  /** After a node has come or gone, the others need two such steps to agree on the slots. */
  private static final Duration SLOTS_INTERVAL = Duration.ofMillis(200);

  @Override
  public void check(Config config) {
    StoreNode.check(config);
  }

  @Override
  public CompletionStage<Handover> retire(NodeContext here, String leaving, ClusterView cluster) {
    return StoreHandover.of(here.system(), leaving, cluster);
  }

  @Override
  public CompletionStage<?> keep(NodeContext here, String staying) {
    return StoreHandover.ifSpread(here.system())
        .map(store -> store.admin().keep(staying))
        .orElseGet(() -> CompletableFuture.completedFuture(null));
  }

  private static boolean isStore(RaftStatus member) {
    return member.group().equals(ClusterView.STORE);
  }

  /** Starts the store and opens the ports. */
  @Override
  public Running start(NodeContext node) throws Exception {
    NodeSettings settings = node.settings();
    Consumer<ChannelPipeline> tls = node.clientTls("Redis", Optional.empty());
    Part part = new Part(new NodeStoreHost(node.system(), settings));
    String opening = "redis";
    try {
      RedisServer.Bound door = part.store.listen(part.shards, tls);
      opening = "slots";
      int slots = node.port(opening);
      PortBinding.await(door.openSlotsPort(slots), "port " + slots);
      opening = "sentinel";
      part.store.listenAsSentinel(node.port(opening));
      return part;
    } catch (BindException e) {
      part.close();
      throw DeclaredPort.named(opening).cannotListen(node.port(opening), e.getCause());
    } catch (Exception e) {
      part.close();
      throw e;
    }
  }

  /** What a node adds to the store: the slot map, status and meters. */
  private static final class Part implements Running {
    private final ActorSystem<?> system;
    private final NodeStoreHost host;
    private final StoreNode store;
    private final StoreGroups shards;
    private final Cancellable slotsRefresh;

    Part(NodeStoreHost host) {
      this.system = host.system();
      this.host = host;
      this.store = StoreNode.start(system, host);
      this.shards = new StoreGroups(system, host.settings(), store);
      this.slotsRefresh =
          system
              .scheduler()
              .scheduleWithFixedDelay(
                  SLOTS_INTERVAL, SLOTS_INTERVAL, shards::lookAtCluster, system.executionContext());
    }

    @Override
    public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
      store.look(groups);
      Optional<RaftStatus> member = groups.stream().filter(StoreService::isStore).findFirst();
      ServiceStatus status =
          store
              .loading()
              .map(ServiceStatus::loading)
              .or(
                  () ->
                      member.flatMap(host::problem).or(store::problem).map(ServiceStatus::unready))
              .orElseGet(ServiceStatus::ready);
      status
          .details()
          .put("unknownStorage", member.filter(RaftStatus::hasUnknownStorage).isPresent());
      if (member.isEmpty()) {
        status.details().put("forwardsTo", store.client().leader(ClusterView.STORE).orElse(null));
      }
      if (store.isFull()) {
        status.degrade(
            "the keys fill troupe.kv.max-bytes; delete keys, or raise it or the heap on all nodes");
      }
      host.former().names().forEach(status.details().putArray(ClusterView.FORMER_VOTERS)::add);
      shards.tell(status.details());
      return CompletableFuture.completedFuture(status);
    }

    @Override
    public List<String> actors() {
      return store.actors();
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
      var meters = new Meters<>(registry, "troupe.", () -> this.store);
      meters.gauge(
          "shards.transfers",
          "Shards that still have to move to another group",
          of -> of.client().placement().transfers().size());
      meters.count(
          "store.refusals", "Commands that this node has refused for a limit", StoreNode::refusals);
      meters.gauge(
          "shards.moves",
          "Groups whose members still have to move to other nodes",
          of -> of.client().hosting().moving().size());
      if (host.settings().votes()) {
        RoleChanges.begin(registry, store, host.settings().name());
      }
    }

    @Override
    public void close() {
      slotsRefresh.cancel();
      store.closePort();
    }
  }
}
