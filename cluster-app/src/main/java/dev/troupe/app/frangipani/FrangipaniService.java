package dev.troupe.app.frangipani;

import com.typesafe.config.Config;
import dev.troupe.app.gfs.GfsService;
import dev.troupe.app.node.Handover;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.ops.ClusterView;
import dev.troupe.app.ops.Disk;
import dev.troupe.frangipani.petal.PetalServer;
import dev.troupe.frangipani.sftp.SftpSettings;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The shared file system: a Petal server and an SFTP port on each node that plays it. Petal's
 * manager and the lock server run beside the master of GFS.
 */
public final class FrangipaniService implements NodeService {
  /** Its role. */
  public static final String NAME = "frangipani";

  @Override
  public String name() {
    return NAME;
  }

  /** The nodes of GFS have the masters' journal. */
  @Override
  public Set<String> needs() {
    return Set.of(GfsService.NAME);
  }

  @Override
  public void check(Config config) {
    NodeWorkstation.settings(config);
    SftpSettings.of(config);
  }

  @Override
  public long spareHeapBytes(Config config) {
    return PetalServer.WAITING_BYTES + NodeWorkstation.settings(config).workstation().heapBytes();
  }

  @Override
  public Running start(NodeContext node) throws IOException {
    return new FrangipaniPart(node, Disk.createFolders(node.folder(this)));
  }

  @Override
  public void standBy(NodeContext node) {
    new FrangipaniMasters(node);
  }

  /** Petal's manager follows the retirement that GFS has begun, so this only looks. */
  @Override
  public CompletionStage<Handover> retire(NodeContext here, String leaving, ClusterView cluster) {
    return CompletableFuture.completedFuture(PetalHandover.of(leaving, cluster));
  }
}
