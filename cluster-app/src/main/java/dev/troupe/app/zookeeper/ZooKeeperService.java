package dev.troupe.app.zookeeper;

import com.typesafe.config.Config;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.zookeeper.ZooKeeperNode;
import dev.troupe.zookeeper.ZooKeeperSettings;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;

/** The coordination service: each node that plays it has a member of its group, and a port. */
@ServiceSpec(
    role = ZooKeeperService.NAME,
    ownGroup = true,
    settings = "zookeeper",
    ports = @ServiceSpec.Port(name = "zookeeper", number = 7415, section = "troupe.zookeeper"),
    commands = "dev.troupe.app.zookeeper.cli.ZkCommand",
    simulations = "dev.troupe.app.zookeeper.cli.SimZooKeeperCommand",
    backup =
        @ServiceSpec.Backup(
            by = "dev.troupe.app.backup.services.TreeBackup",
            file = "zookeeper.gz",
            things = "znodes"))
public final class ZooKeeperService implements NodeService {
  /** Its role. */
  public static final String NAME = ZooKeeperNode.ROLE;

  @Override
  public void check(Config config) {
    ZooKeeperSettings.of(config);
  }

  @Override
  public long spareHeapBytes(Config config) {
    return ZooKeeperSettings.of(config).heapBytes();
  }

  @Override
  public Map<String, Route> routesWithoutRole(ActorSystem<?> system) {
    return TreeRoutes.of(system, Optional.empty());
  }

  @Override
  public Running start(NodeContext node) throws IOException {
    return new ZooKeeperPart(node);
  }
}
