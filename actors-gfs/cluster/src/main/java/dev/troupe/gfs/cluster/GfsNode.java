package dev.troupe.gfs.cluster;

import com.typesafe.config.Config;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.NodeExtensionId;
import dev.troupe.cluster.Once;
import dev.troupe.gfs.ChunkServerStatus;
import dev.troupe.gfs.ClientSettings;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsActors;
import dev.troupe.gfs.GfsClientWorld;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.MasterStatus;
import dev.troupe.gfs.Retirement;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.annotation.InternalApi;

/**
 * GFS on one member of a Pekko cluster: a chunkserver, a client, and on a voter the master when its
 * turn comes. Start it on every voter, as any of them may come to have the master.
 */
public final class GfsNode implements Extension {
  /** The role of the members with a chunkserver, and the name of its folder. */
  public static final String ROLE = "gfs";

  /** The role of the other members, so that a new master does not wait for their chunkservers. */
  static final String NO_CHUNKS = "gfs-client";

  private static final String CHUNK_SERVER = "troupe.cluster.gfs.chunkserver";
  private static final NodeExtensionId<GfsNode> ID = new NodeExtensionId<>(GfsNode::new);

  /** Any hint may be lost, and a master that has just begun has heard none. */
  private static final Duration HINTS = Duration.ofMillis(500);

  private final ClusterNode node;
  private final MasterHost master;
  private final Optional<ChunkServerHost> chunkServer;
  private final Supplier<Gfs> client;
  private final Cancellable hints;

  private GfsNode(ActorSystem<?> system) throws IOException {
    Config config = system.settings().config();
    ClientSettings.of(config); // a wrong one ends the start, not the first call
    node = ClusterNode.get(system);
    master = new MasterHost(node);
    chunkServer =
        config.getBoolean(CHUNK_SERVER) ? Optional.of(new ChunkServerHost(node)) : Optional.empty();
    if (chunkServer.isEmpty()) {
      node.announce(NO_CHUNKS);
    }

    client = new Once<>(() -> connect(node.network()));
    hints =
        system
            .scheduler()
            .scheduleWithFixedDelay(Duration.ZERO, HINTS, this::hint, system.executionContext());
    node.masters().onChange(this::hint);
    node.holdsData(ROLE, new ChunkHandover(() -> connect(node.network())));
    node.atStop(this::stop);
  }

  /**
   * The one of this ActorSystem. The first call starts it, and does not wait for the cluster.
   *
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   */
  public static GfsNode get(ClassicActorSystemProvider system) {
    return ID.of(system);
  }

  /** The roles by which a member tells how many files it can hold as the master. */
  @InternalApi
  public static List<String> filesRoles(GfsSettings settings) {
    String max = MasterHost.FILES + settings.master().files();
    return settings.names().filesFollowHeap() ? List.of(MasterHost.FILES_AUTO, max) : List.of(max);
  }

  private void hint() {
    chunkServer.ifPresent(server -> master.address().ifPresent(server::masterIsAt));
    master.tellWhoIsReachable();
  }

  /**
   * The client that all callers on this member share: do not close it. While the cluster forms or
   * the master moves, its calls wait for up to {@code troupe.gfs.client.time-limit}.
   */
  public Gfs client() {
    return client.get();
  }

  /**
   * A further client, for the caller to close.
   *
   * @param network this member's own, or that of a {@link dev.troupe.cluster.Masters.Run}, which
   *     fences the client's requests
   */
  public Gfs connect(Network network) {
    return connect(network, ClientSettings.of(node.system().settings().config()));
  }

  /** The same with settings of the caller's. */
  @InternalApi
  public Gfs connect(Network network, ClientSettings settings) {
    return connect(network, settings, new SecureRandom());
  }

  private Gfs connect(Network network, ClientSettings settings, RandomGenerator random) {
    return Gfs.connect(
        node.system(),
        new GfsClientWorld(
            new MemberNetwork(network, node.network(), master::address),
            NodeClock.system(),
            random,
            settings,
            List.of(node.address(GfsActors.CHUNK_SERVER))));
  }

  /** A further client, which draws its name from these numbers. */
  @InternalApi
  public Gfs connectNamedBy(RandomGenerator random) {
    return connect(node.network(), ClientSettings.of(node.system().settings().config()), random);
  }

  /** The name of the node that has the master now, where known. */
  public Optional<String> masterNode() {
    return master.node();
  }

  /** How the file system is; {@link MasterStatus#RECOVERING} unless this node has the master. */
  public MasterStatus masterStatus() {
    return master.status();
  }

  /** Tells {@link #masterStatus} whenever it is renewed; the listener must not block. */
  public void onMasterStatus(Consumer<MasterStatus> listener) {
    master.subscribe(listener);
  }

  /** How this member's chunkserver stands; empty if it has none. */
  public Optional<ChunkServerStatus> chunkServerStatus() {
    return chunkServer.map(ChunkServerHost::status);
  }

  /**
   * Moves all chunks off a node, which may be down, and completes when it may be switched off for
   * good. The node gets no new chunks until {@link Gfs#endRetirement}. A voter keeps its vote.
   *
   * @param limit after which the stage fails with a {@link java.util.concurrent.TimeoutException}
   *     that says what is left. The master goes on with it
   */
  public CompletionStage<Retirement> retire(String name, Duration limit) {
    return new RetirementWait(node.system(), client(), name, limit).begin();
  }

  /** Its actors below {@code /system} that never end, for a check of health. */
  @InternalApi
  public List<String> actors() {
    List<String> all = new ArrayList<>(master.actors());
    chunkServer.ifPresent(server -> all.add(GfsActors.CHUNK_SERVER));
    return all;
  }

  /**
   * Lets the chunkserver finish its writes, for up to two seconds. The coordinated shutdown calls
   * it; further calls do nothing.
   */
  public void stop() {
    hints.cancel();
    chunkServer.ifPresent(ChunkServerHost::drain);
  }
}
