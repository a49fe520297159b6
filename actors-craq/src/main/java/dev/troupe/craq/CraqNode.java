package dev.troupe.craq;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Directory;
import dev.troupe.cluster.Masters;
import dev.troupe.cluster.NodeExtensionId;
import dev.troupe.cluster.voters.DataHolder;
import dev.troupe.cluster.voters.Draining;
import dev.troupe.cluster.voters.Handover;
import dev.troupe.craq.chain.Host;
import dev.troupe.craq.chain.Lease;
import dev.troupe.craq.chain.Server;
import dev.troupe.craq.manager.Manager;
import dev.troupe.craq.protocol.Outbox;
import dev.troupe.craq.router.CraqClient;
import dev.troupe.craq.store.RocksStore;
import dev.troupe.journal.budget.DiskAccount;
import dev.troupe.journal.budget.DiskBudget;
import dev.troupe.journal.disk.KeptSettings;
import dev.troupe.net.NodeClock;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.annotation.InternalApi;

/**
 * CRAQ on one member of a Pekko cluster. The manager runs on the voter that leads the masters'
 * group, so every voter calls {@link #get} at its start.
 */
public final class CraqNode implements Extension {
  /** Its role in the cluster's directory, and the name of its folder. */
  public static final String ROLE = "craq";

  /** Where the masters are pinned, the manager lives with the master of GFS. */
  private static final String MASTERS_ROLE = "gfs";

  private static final NodeExtensionId<CraqNode> ID = new NodeExtensionId<>(CraqNode::new);

  private final Host host;
  private final CraqClient client;
  private final List<String> actors =
      new ArrayList<>(List.of(Host.ROUTER, Server.NAME, Outbox.INBOX));

  private CraqNode(ActorSystem<?> system) {
    CraqSettings settings = CraqSettings.of(system.settings().config());
    ClusterNode node = ClusterNode.get(system);
    KeptSettings.require(system.settings().config(), "troupe.craq.journal-plugin");
    Directory directory = node.directory();
    Masters masters = node.masters();
    DispatcherSelector members = DispatcherSelector.fromConfig(CraqSettings.DISPATCHER);
    Outbox outbox =
        new Outbox(
            node.network(), node.name(), system.dispatchers().lookup(members), artery(system));
    host =
        new Host(
            node.name(),
            settings,
            outbox,
            outbox,
            NodeClock.system(),
            new SecureRandom(),
            name -> directory.nodes().containsKey(name),
            () -> masters.node(MASTERS_ROLE));
    Predicate<String> isSuspected =
        name ->
            Optional.ofNullable(directory.nodes().get(name))
                .filter(Directory.Node::reachable)
                .isEmpty();
    IntSupplier expectedNodes =
        () -> Math.max(node.expectedVoters(), directory.playing(ROLE).size());
    actors.addAll(
        masters.host(
            MASTERS_ROLE,
            Host.MANAGER,
            run -> Manager.create(host.on(run.network()), isSuspected, expectedNodes)));
    DiskAccount account =
        DiskBudget.of(system).forData(ROLE, node.folder(ROLE), settings.keptFree());
    client =
        CraqClient.start(
            host,
            () -> RocksStore.open(node.folder(ROLE), settings, account),
            new CraqClient.Spawner() {
              @Override
              public <M> ActorRef<M> spawn(Behavior<M> behavior, String name) {
                // The server stays apart, so that a wait for the disk holds up no lease.
                Props props = name.equals(Server.NAME) ? Props.empty() : members;
                return system.systemActorOf(behavior, name, props);
              }
            });
    node.holdsData(ROLE, holder());
    node.announce(ROLE);
  }

  private static Executor artery(ActorSystem<?> system) {
    String named =
        system.settings().config().getString("pekko.remote.artery.advanced.use-dispatcher");
    return system
        .dispatchers()
        .lookup(
            named.isEmpty()
                ? DispatcherSelector.defaultDispatcher()
                : DispatcherSelector.fromConfig(named));
  }

  /**
   * The one of this ActorSystem; the first call starts it.
   *
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   */
  public static CraqNode get(ClassicActorSystemProvider system) {
    return ID.of(system);
  }

  /** Reads and writes from this node. Calls wait until the node is ready. */
  public Craq client() {
    return client;
  }

  /** The client for the memcached port. */
  @InternalApi
  public MetaCraq metaClient() {
    return client;
  }

  /** Shows and moves the chains. */
  public CraqAdmin admin() {
    return client;
  }

  /** What this node has done, without a message. */
  @InternalApi
  public CraqCounters counters() {
    return host.meters().read(host.lease().get());
  }

  /** Whether this node has taken its places in the chains, and has a lease. */
  public boolean isReady() {
    Lease lease = host.lease().get();
    return lease != null
        && !lease.replicas().isEmpty()
        && lease.isValid(host.now())
        && lease.replicas().stream().allMatch(replica -> replica.report.epoch() > 0);
  }

  /** Why the manager grants this node no lease, if it has said so. */
  @InternalApi
  public Optional<String> denial() {
    return host.denial().get();
  }

  /** Why some chains refuse work while these nodes are reachable, and what an operator can do. */
  @InternalApi
  public Optional<String> damage(Set<String> reachable) {
    return Optional.ofNullable(host.lease().get()).flatMap(lease -> lease.damage(reachable));
  }

  /** How many chains keep fewer copies than they should, in words; empty if none does. */
  @InternalApi
  public Optional<String> shortChains() {
    int copies = host.settings().copies();
    return Optional.ofNullable(host.lease().get())
        .map(lease -> lease.shortChains(copies))
        .filter(count -> count > 0)
        .map(count -> count + " chains have fewer than " + copies + " copies");
  }

  /** The node that has the manager, where known. */
  public Optional<String> managerNode() {
    return host.manager().get();
  }

  /** The actors below {@code /system} that must never end. */
  @InternalApi
  public List<String> actors() {
    return List.copyOf(actors);
  }

  /** Moves the chains off a node that leaves. */
  @InternalApi
  public DataHolder holder() {
    return new Draining(
        "chains",
        name ->
            client
                .drain(name)
                .thenApply(status -> status.chainsOn(name))
                .thenApply(
                    left -> left == 0 ? Handover.DONE : Handover.moving(left + " chains to move")),
        client::undrain);
  }
}
