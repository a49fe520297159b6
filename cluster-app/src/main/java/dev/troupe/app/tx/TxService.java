package dev.troupe.app.tx;

import com.typesafe.config.Config;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.tx.HostedCoordinator;
import dev.troupe.tx.TxSettings;
import java.util.stream.Stream;

/** A coordinator of two-phase commit, for applications outside the cluster. */
@ServiceSpec(
    role = TxService.ROLE,
    onDemand = "a coordinator for applications",
    needs = GfsNode.ROLE,
    settings = "tx",
    rights = ServiceSpec.Rights.NONE,
    commands = "dev.troupe.app.tx.cli.TxCommand",
    simulations = "dev.troupe.app.tx.cli.SimTxCommand",
    withoutBackup = "the coordinator's decisions are in no backup")
public final class TxService implements NodeService {
  static final String ROLE = "tx";

  /** Twice in the coordinator's trees, and once in a snapshot that is being written. */
  private static final long BYTES_OF_AN_OUTCOME = 400;

  /** Other nodes may have a troupe.net.max-message-bytes that its defaults do not fit. */
  @Override
  public void check(Config config) {
    if (Stream.of("troupe.node.roles", "troupe.node.with")
        .anyMatch(key -> config.getStringList(key).contains(ROLE))) {
      TxSettings.of(config);
    }
  }

  @Override
  public long heapBytes(Config config) {
    return config.getLong("troupe.tx.kept-outcomes") * BYTES_OF_AN_OUTCOME;
  }

  @Override
  public Running start(NodeContext node) {
    return new TxPart(node.system(), HostedCoordinator.start(node.system()));
  }

  @Override
  public void standBy(NodeContext node) {
    node.oncePlayed(ROLE, () -> HostedCoordinator.start(node.system()));
  }
}
