package dev.troupe.app.gfs;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.membership.RetiringNodes;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.spec.Pinning;
import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.status.NodeView;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.voters.DataHolder;
import dev.troupe.cluster.voters.Handover;
import dev.troupe.gfs.ChunkServerSettings;
import dev.troupe.gfs.ClientSettings;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsActors;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Retirement;
import dev.troupe.gfs.cluster.ChunkHandover;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.gfs.webhdfs.WebHdfsSettings;
import dev.troupe.net.Address;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The file system: a chunkserver on each node that plays it, and the master on one of them. */
@ServiceSpec(
    role = GfsService.NAME,
    hostsMasters = true,
    pinSetting = "troupe.gfs.master-node",
    settings = {"gfs", "webhdfs"},
    rights = ServiceSpec.Rights.FOLDERS,
    ports = @ServiceSpec.Port(name = "webhdfs", number = 7418, section = WebHdfsSettings.SECTION),
    commands = "dev.troupe.app.gfs.cli.GfsCommand$All",
    simulations = {
      "dev.troupe.app.gfs.cli.SimGfsCommand",
      "dev.troupe.app.gfs.cli.SimSingletonCommand"
    },
    backup =
        @ServiceSpec.Backup(
            by = "dev.troupe.app.backup.services.GfsBackup",
            file = "gfs",
            things = "files"))
public final class GfsService implements NodeService {

  /** Its role. */
  public static final String NAME = GfsNode.ROLE;

  @Override
  public void check(Config config) {
    GfsSettings.of(config);
    ChunkServerSettings.of(config);
    ClientSettings.of(config);
    WebHdfsPort.check(config);
  }

  @Override
  public List<String> announcements(Config config, NodeSettings node) {
    return Stream.of(
            GfsNode.filesRoles(GfsSettings.of(config)), WebHdfsPort.announcements(config, node))
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public long heapBytes(Config config) {
    ChunkServerSettings server = ChunkServerSettings.of(config);
    return server.memory() + server.storage().heapBytes();
  }

  @Override
  public long heapBytes(Config config, NodeSettings node) {
    boolean master =
        Pinning.isOn(config, node.data())
            ? node.home(NAME, config, Pinning.SETTINGS.get(NAME)).equals(node.name())
            : node.votes();
    return heapBytes(config) + (master ? GfsSettings.of(config).master().heapBytes() : 0);
  }

  @Override
  public long spareHeapBytes(Config config) {
    return WebHdfsPort.heapBytes(config);
  }

  @Override
  public Running start(NodeContext node) throws Exception {
    GfsNode gfs = GfsNode.get(node.system());
    RetiringNodes retiring = RetiringNodes.of(node.system());
    gfs.onMasterStatus(now -> retiring.set(now.retiring().stream().map(Retirement::node).toList()));
    GfsForCommands commands = new GfsForCommands(node, gfs);
    ClusterNode.get(node.system()).atStop(commands.openSocket());
    return new GfsPart(node, gfs, commands.openGateway(), WebHdfsPort.open(node, gfs));
  }

  @Override
  public CompletionStage<Handover> retire(NodeContext here, String leaving, ClusterView cluster) {
    return hasPinnedMasters(leaving, cluster)
        ? CompletableFuture.completedFuture(
            Handover.refused(
                "the masters are pinned to " + leaving + ", and no file opens without them"))
        : NodeService.super.retire(here, leaving, cluster);
  }

  @Override
  public CompletionStage<Handover> refill(NodeContext here, String node, ClusterView cluster) {
    return CompletableFuture.completedFuture(GfsRefill.of(node, cluster));
  }

  /** Fails while no chunkserver is up, since the master would go on retiring the node. */
  @Override
  public CompletionStage<?> keep(NodeContext here, String staying) {
    return holder(here).orElseThrow().keep(staying);
  }

  @Override
  public Optional<DataHolder> holder(NodeContext here) {
    return Optional.of(new ChunkHandover(() -> connect(here)));
  }

  private static boolean hasPinnedMasters(String node, ClusterView cluster) {
    List<JsonNode> services =
        cluster.nodes().stream().filter(NodeView::votes).<JsonNode>map(NodeView::services).toList();
    return services.stream()
        .anyMatch(one -> !one.has("masters") && one.at("/gfs/master").asText().equals(node));
  }

  private static Gfs connect(NodeContext here) {
    List<Address> nodes =
        here.cluster().playing(NAME).stream()
            .map(node -> node.address(GfsActors.CHUNK_SERVER))
            .toList();
    if (nodes.isEmpty()) {
      throw new IllegalStateException("no node with the role is up");
    }
    return Gfs.connect(here.system(), here.network(), nodes);
  }
}
