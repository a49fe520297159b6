package dev.troupe.app.craq;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.settings.BadSetting;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.app.status.ClusterView;
import dev.troupe.cluster.voters.DataHolder;
import dev.troupe.cluster.voters.Handover;
import dev.troupe.craq.CraqNode;
import dev.troupe.craq.CraqSettings;
import dev.troupe.craq.memcached.MemcachedPort;
import dev.troupe.craq.memcached.MemcachedSettings;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.net.port.PortAccess;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Chain replication: members of chains and a memcached port on each node that has the role. */
@ServiceSpec(
    role = CraqNode.ROLE,
    onDemand = "memcached",
    needs = GfsNode.ROLE,
    heapMegabytes = 256,
    settings = "craq",
    ports =
        @ServiceSpec.Port(name = "memcached", number = 7419, section = MemcachedSettings.SECTION),
    commands = "dev.troupe.app.craq.cli.ChainsCommand",
    simulations = "dev.troupe.app.craq.cli.SimCraqCommand",
    backup =
        @ServiceSpec.Backup(
            by = "dev.troupe.app.backup.services.ItemBackup",
            file = "craq.gz",
            things = "items"))
public final class CraqService implements NodeService {

  /** A node without the role may still have to run the manager, or to ask it. */
  @Override
  public Config complete(Config config, NodeSettings node) {
    return node.roles().contains(name())
        ? withCertificate(config)
        : config.withValue("troupe.craq.hold-chains", ConfigValueFactory.fromAnyRef(false));
  }

  /** A port beyond loopback shows the node's, and so takes no secret in the clear by default. */
  private static Config withCertificate(Config config) {
    try {
      PortAccess port = PortAccess.of(config, MemcachedSettings.SECTION);
      return NodeContext.certificateForClients(config)
          .filter(own -> port.tls().isEmpty() && !port.address().isLoopbackAddress())
          .map(
              own ->
                  Map.of("certificate", own.certificate().toString(), "key", own.key().toString()))
          .map(keys -> ConfigFactory.parseMap(keys).atPath(port.section()).withFallback(config))
          .orElse(config);
    } catch (ConfigException e) {
      throw new BadSetting(e.getMessage());
    }
  }

  @Override
  public void check(Config config) {
    CraqSettings.of(config);
    MemcachedSettings.of(config);
  }

  @Override
  public long heapBytes(Config config) {
    CraqSettings settings = CraqSettings.of(config);
    return settings.maxPendingBytes() + settings.maxWaitingBytes();
  }

  @Override
  public Running start(NodeContext node) throws Exception {
    int port = node.port("memcached");
    CraqNode craq = CraqNode.get(node.system());
    ItemsRoute items = ItemsRoute.of(node.system(), craq, node.settings().data());
    return new CraqPart(node.system(), craq, MemcachedPort.bind(node.system(), port), items);
  }

  @Override
  public void standBy(NodeContext node) {
    node.oncePlayed(name(), () -> CraqNode.get(node.system()));
  }

  @Override
  public Optional<DataHolder> holder(NodeContext here) {
    return Optional.of(CraqNode.get(here.system()).holder());
  }

  @Override
  public CompletionStage<Handover> refill(NodeContext here, String node, ClusterView cluster) {
    return CraqNode.get(here.system())
        .admin()
        .status()
        .thenApply(
            it ->
                it.settled()
                    ? Handover.DONE
                    : Handover.moving(node + " is in " + it.chainsOn(node) + " chains so far"));
  }
}
