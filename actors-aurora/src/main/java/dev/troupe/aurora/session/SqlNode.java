package dev.troupe.aurora.session;

import dev.troupe.aurora.engine.Engine;
import dev.troupe.aurora.scratch.ScratchDisk;
import dev.troupe.aurora.volume.Volume;
import dev.troupe.aurora.volume.VolumeNode;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Directory;
import dev.troupe.journal.budget.DiskBudget;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.net.Address;
import dev.troupe.net.Daemons;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;

/** The sessions and engines of one node. */
public final class SqlNode {
  /** A node of cluster version 6 refuses large transactions while some node lacks this role. */
  public static final String SHADOW_PAGES = "aurora-shadow-pages";

  private final Database database;
  private final SqlClient client;

  /** {@code reachable} gives the hosts of the nodes that run the database and seem alive. */
  SqlNode(
      ActorSystem<?> system,
      Volume volume,
      Path scratch,
      Network network,
      Address self,
      Supplier<List<Address>> reachable) {
    SecureRandom random = new SecureRandom();
    NodeClock clock = NodeClock.system();
    ScratchDisk disk = new ScratchDisk(DiskBudget.of(system), scratch);
    Spools spools = new Spools(disk, KryoCodec.of(system), clock, random);
    database =
        new Database(volume, SqlSettings.of(system.settings().config()), clock, disk, spools);
    Peers peers = new Peers(network, self, KryoCodec.of(system), new ConcurrentHashMap<>());
    Router router = new Router(database, peers, reachable, random);
    router.start(
        system.systemActorOf(
            SqlHost.create(database, peers, router, random), SqlHost.NAME, Props.empty()));
    Executor blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
    blocking.execute(() -> Engine.preload(database.settings.read()));
    client = new SqlClient(router, Daemons.pool("troupe-sql-files", 16), random);
  }

  /** Starts them on a member of a cluster, above its part of the volume. */
  public static SqlNode start(ActorSystem<?> system, Volume volume) {
    ClusterNode node = ClusterNode.get(system);
    node.announce(SHADOW_PAGES);
    return new SqlNode(
        system,
        volume,
        node.folder(ScratchDisk.NAME),
        node.network(),
        node.address(SqlHost.NAME),
        () ->
            node.directory().playing(VolumeNode.ROLE).stream()
                .filter(Directory.Node::reachable)
                .map(other -> other.address(SqlHost.NAME))
                .toList());
  }

  /** The database, from this node. */
  public SqlClient client() {
    return client;
  }

  /** What this node's engines have done. */
  public SqlCounters counters() {
    return database.counters();
  }

  /** The actors below {@code /system} that must never end. */
  public List<String> actors() {
    return List.of(SqlHost.NAME);
  }
}
