package dev.troupe.app.zookeeper;

import com.typesafe.config.Config;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.zookeeper.ZooKeeperNode;
import dev.troupe.zookeeper.ZooKeeperSettings;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;

/** The coordination service: each node that plays it has a member of its group, and a port. */
public final class ZooKeeperService implements NodeService {
  /** Its role. */
  public static final String NAME = ZooKeeperNode.ROLE;

  @Override
  public String name() {
    return NAME;
  }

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
