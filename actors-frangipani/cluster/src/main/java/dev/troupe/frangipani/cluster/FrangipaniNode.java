package dev.troupe.frangipani.cluster;

import com.typesafe.config.Config;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Masters;
import dev.troupe.cluster.NodeExtensionId;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.FrangipaniSettings;
import dev.troupe.frangipani.lock.LockStatus;
import dev.troupe.frangipani.nio.FrangipaniFileSystem;
import dev.troupe.frangipani.petal.Hints;
import dev.troupe.frangipani.petal.PetalServer;
import dev.troupe.frangipani.petal.PetalStatus;
import dev.troupe.net.Address;
import dev.troupe.net.NodeWorld;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.annotation.InternalApi;

/**
 * Frangipani on one member of a Pekko cluster: a Petal server, a workstation, and on a voter the
 * masters when its turn comes. Every voter must start it.
 */
public final class FrangipaniNode implements Extension {
  /** The role of a node with a Petal server, and the name of its folder. */
  public static final String ROLE = "frangipani";

  private static final NodeExtensionId<FrangipaniNode> ID =
      new NodeExtensionId<>(system -> new FrangipaniNode(ClusterNode.get(system), usual(system)));

  /**
   * For a program with settings of its own.
   *
   * @param server whether this node has a Petal server
   * @param roster called at each start of Petal's manager on this node. It alone says who retires,
   *     so {@link #retire} only waits
   * @param watcher hears at each heartbeat how the server stands; it must not block
   */
  @InternalApi
  public record Setup(
      FrangipaniSettings settings,
      boolean server,
      Function<Masters.Run, ServerRoster> roster,
      Consumer<PetalStatus> watcher) {}

  private final ClusterNode node;
  private final FrangipaniMasters masters;
  private final Optional<NodeServer> server;
  private final Function<FrangipaniSettings, FrangipaniClient> mount;
  private final NodeWorkstation workstation;

  private FrangipaniNode(ClusterNode node, Setup setup) {
    this.node = node;
    Hints hints = new ClusterHints(node);
    masters = new FrangipaniMasters(node, setup, hints);
    server = setup.server() ? Optional.of(new NodeServer(node, setup, hints)) : Optional.empty();
    NodeWorld world = NodeWorld.real(node.network(), this::servers);
    mount = settings -> FrangipaniClient.mount(node.system(), settings, world, hints);
    workstation = new NodeWorkstation(() -> mount.apply(setup.settings()));
    node.atStop(workstation);
  }

  /**
   * The one of this ActorSystem; the first call starts it.
   *
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   */
  public static FrangipaniNode get(ClassicActorSystemProvider system) {
    return ID.of(system);
  }

  /** Starts it in another way, before anything calls {@link #get}. */
  @InternalApi
  public static FrangipaniNode start(ClassicActorSystemProvider system, Setup setup) {
    return ID.start(system, typed -> new FrangipaniNode(ClusterNode.get(typed), setup));
  }

  private static Setup usual(ActorSystem<?> system) {
    Config config = system.settings().config();
    return new Setup(
        FrangipaniSettings.of(config),
        config.getBoolean("troupe.cluster.frangipani.server"),
        run -> new AnnouncedRoster(ClusterNode.get(system).directory()),
        status -> {});
  }

  private List<Address> servers() {
    return node.directory().playing(ROLE).stream()
        .map(other -> other.address(PetalServer.NAME))
        .toList();
  }

  /**
   * This node's workstation. It mounts at the first call, and again after it was closed; an orderly
   * stop unmounts it. Operations wait until the cluster serves, up to {@code time-limit}.
   *
   * @throws IllegalStateException if the node is stopping
   */
  public FrangipaniFileSystem files() {
    return workstation.files();
  }

  /** The same workstation, with calls that do not block. */
  public FrangipaniClient client() {
    return files().client();
  }

  /** Starts a further workstation, for the caller to unmount. */
  @InternalApi
  public FrangipaniClient mountAnother(FrangipaniSettings settings) {
    return mount.apply(settings);
  }

  /** How this node's Petal server stands, with its map; empty on a node without one. */
  @InternalApi
  public Optional<PetalStatus> petal() {
    return server.map(NodeServer::status);
  }

  /** How the lock server stands; {@link LockStatus#STARTING} while it runs elsewhere. */
  public LockStatus locks() {
    return masters.locks();
  }

  /** The node that runs Petal's manager and the lock server now, where known. */
  public Optional<String> mastersNode() {
    return node.masters().node(FrangipaniMasters.ROLE);
  }

  /**
   * Moves all partitions of this node's server to the others, and completes when the node can go.
   * The server gets no more of them until its node starts again.
   *
   * @param limit after which the stage fails with a {@link java.util.concurrent.TimeoutException}
   *     that tells how far the move is; the move goes on
   */
  public CompletionStage<Void> retire(Duration limit) {
    return server.map(it -> it.retire(limit)).orElse(CompletableFuture.completedFuture(null));
  }

  /** Its actors below {@code /system} that must never end, for a check of health. */
  @InternalApi
  public List<String> actors() {
    return Stream.concat(server.stream().map(it -> PetalServer.NAME), masters.actors().stream())
        .toList();
  }

  /** Unmounts for good, for a program that closes its network before the coordinated shutdown. */
  @InternalApi
  public void closeWorkstation() {
    workstation.close();
  }
}
