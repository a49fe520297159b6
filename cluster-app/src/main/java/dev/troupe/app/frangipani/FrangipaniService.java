package dev.troupe.app.frangipani;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.gfs.GfsService;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.membership.Roster;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.app.status.ClusterView;
import dev.troupe.cluster.Masters;
import dev.troupe.cluster.voters.Handover;
import dev.troupe.frangipani.FrangipaniSettings;
import dev.troupe.frangipani.cluster.FrangipaniNode;
import dev.troupe.frangipani.cluster.ServerRoster;
import dev.troupe.frangipani.petal.PetalServer;
import dev.troupe.frangipani.petal.PetalStatus;
import dev.troupe.frangipani.sftp.SftpSettings;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * The shared file system: a Petal server and an SFTP port on each node that plays it. Petal's
 * manager and the lock server run beside the master of GFS.
 */
@ServiceSpec(
    role = FrangipaniService.NAME,
    needs = GfsService.NAME,
    settings = "frangipani",
    rights = ServiceSpec.Rights.FOLDERS,
    ports = @ServiceSpec.Port(name = "sftp", number = 7414, section = "troupe.frangipani.sftp"),
    commands = "dev.troupe.app.frangipani.cli.FsCommand",
    simulations = "dev.troupe.app.frangipani.cli.SimFrangipaniCommand",
    backup =
        @ServiceSpec.Backup(
            by = "dev.troupe.app.backup.services.FrangipaniBackup",
            file = "frangipani",
            things = "files"))
public final class FrangipaniService implements NodeService {
  /** Its role. */
  public static final String NAME = FrangipaniNode.ROLE;

  private static final String WORKSTATION = NodeSettings.SECTION + ".workstation";
  private static final String ANY_WORKSTATION = "troupe.frangipani.workstation";

  @Override
  public void check(Config config) {
    settings(config);
    SftpSettings.of(config);
  }

  @Override
  public long spareHeapBytes(Config config) {
    return PetalServer.WAITING_BYTES + settings(config).workstation().heapBytes();
  }

  @Override
  public Running start(NodeContext node) throws IOException {
    return new FrangipaniPart(node, Disk.createFolders(node.folder(this)));
  }

  @Override
  public void standBy(NodeContext node) {
    embed(node, false, status -> {});
    new ClusterHostKeys(node);
  }

  static FrangipaniNode embed(NodeContext node, boolean server, Consumer<PetalStatus> watcher) {
    FrangipaniSettings settings = settings(withRescueFolder(node));
    return FrangipaniNode.start(
        node.system(),
        new FrangipaniNode.Setup(settings, server, run -> Servers.during(run, node), watcher));
  }

  /** A service's {@code /var/tmp} may be private, and end with it. */
  private static Config withRescueFolder(NodeContext node) {
    Config config = node.system().settings().config();
    String key = ANY_WORKSTATION + ".rescue-folder";
    String own = node.settings().data().resolve(NAME + "-rescue").toString();
    return config.getString(key).isEmpty()
        ? config.withValue(key, ConfigValueFactory.fromAnyRef(own))
        : config;
  }

  /** Those of any workstation, with the node's smaller bounds. */
  private static FrangipaniSettings settings(Config config) {
    FrangipaniSettings.of(config); // so what fails below is one of the node's own keys
    Config own = config.getConfig(WORKSTATION).atPath(ANY_WORKSTATION);
    try {
      return FrangipaniSettings.of(own.withFallback(config));
    } catch (ConfigException e) {
      throw new ConfigException.Generic(e.getMessage().replace(ANY_WORKSTATION, WORKSTATION), e);
    }
  }

  /** Petal's manager follows the retirement that GFS has begun, so this only looks. */
  @Override
  public CompletionStage<Handover> retire(NodeContext here, String leaving, ClusterView cluster) {
    return CompletableFuture.completedFuture(PetalHandover.of(leaving, cluster));
  }

  @Override
  public CompletionStage<Handover> refill(NodeContext here, String node, ClusterView cluster) {
    return CompletableFuture.completedFuture(PetalHandover.refill(cluster));
  }

  private record Servers(Roster roster) implements ServerRoster {
    static Servers during(Masters.Run run, NodeContext node) {
      Roster roster = Roster.start(node, NAME);
      run.atEnd(roster::close);
      return new Servers(roster);
    }

    @Override
    public int count() {
      return roster.names().map(Set::size).orElse(Integer.MAX_VALUE);
    }

    @Override
    public boolean isRetiring(String node) {
      return roster.names().filter(names -> !names.contains(node)).isPresent();
    }
  }
}
