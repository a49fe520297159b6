package dev.troupe.app.aurora;

import com.typesafe.config.Config;
import dev.troupe.app.HugeMethods;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.app.status.ClusterView;
import dev.troupe.aurora.AuroraNode;
import dev.troupe.aurora.hrana.HranaPort;
import dev.troupe.aurora.port.PortSettings;
import dev.troupe.aurora.postgres.PostgresPort;
import dev.troupe.aurora.session.SqlNode;
import dev.troupe.aurora.session.SqlSettings;
import dev.troupe.aurora.volume.VolumeNode;
import dev.troupe.aurora.volume.VolumeSettings;
import dev.troupe.aurora.volume.VolumeStatus;
import dev.troupe.cluster.voters.DataHolder;
import dev.troupe.cluster.voters.Handover;
import dev.troupe.gfs.cluster.GfsNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Aurora: segments, the writer or a replica, and two client ports on each node with the role. */
@ServiceSpec(
    role = AuroraNode.ROLE,
    onDemand = "SQL",
    needs = GfsNode.ROLE,
    heapMegabytes = 768,
    javaOptions = {HugeMethods.COMPILE, HugeMethods.METASPACE},
    settings = {"aurora", "aurora-sql.conf", "aurora-ports.conf"},
    ports = {
      @ServiceSpec.Port(name = "sql", number = 17410, section = PortSettings.SECTION),
      @ServiceSpec.Port(name = "hrana", number = 17411, section = PortSettings.SECTION)
    },
    commands = "dev.troupe.app.aurora.cli.SqlCommand",
    simulations = "dev.troupe.app.aurora.cli.SimAuroraCommand",
    backup =
        @ServiceSpec.Backup(
            by = "dev.troupe.app.backup.services.DatabaseBackup",
            file = "aurora.db.gz",
            things = "pages"))
public final class AuroraService implements NodeService {

  @Override
  public void check(Config config) {
    VolumeSettings.of(config);
    SqlSettings.of(config);
    PortSettings.of(config);
  }

  @Override
  public List<String> announcements(Config config, NodeSettings node) {
    return List.of(SqlNode.SHADOW_PAGES);
  }

  @Override
  public long heapBytes(Config config) {
    return VolumeSettings.of(config).heapBytes() + SqlSettings.of(config).heapBytes();
  }

  @Override
  public Running start(NodeContext node) throws Exception {
    AuroraNode aurora = AuroraNode.get(node.system());

    // If the second port fails, the first closes with the ActorSystem.
    return new AuroraPart(
        node.settings().name(),
        aurora,
        PostgresPort.bind(node.system(), node.port("sql")),
        HranaPort.bind(node.system(), node.port("hrana")),
        new SqlCalls(node, aurora));
  }

  @Override
  public void standBy(NodeContext node) {
    node.oncePlayed(name(), () -> AuroraNode.standBy(node.system()));
  }

  @Override
  public Optional<DataHolder> holder(NodeContext here) {
    return Optional.of(VolumeNode.holder(AuroraNode.admin(here.system())));
  }

  @Override
  public CompletionStage<Handover> refill(NodeContext here, String node, ClusterView cluster) {
    return AuroraNode.admin(here.system()).status().thenApply(AuroraService::refill);
  }

  private static Handover refill(VolumeStatus volume) {
    long left =
        volume.groups().stream()
            .flatMap(group -> group.segments().stream())
            .filter(segment -> segment.state() != VolumeStatus.SegmentState.COMPLETE)
            .count();
    return volume.settled() ? Handover.DONE : Handover.moving(left + " segments to repair");
  }
}
