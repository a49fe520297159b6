package dev.troupe.app.node;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store as another program starts it. */
@Tag("store")
@Tag("cluster")
class StoreServicesTest {

  @Test
  void itBecomesReadyWithSettingsThatNameNoDataPort(@TempDir Path folder) throws Exception {
    new NodesInThisJvm(folder, 1, (system, all) -> StoreServices.start(system, threePorts(all)))
        .stop();
  }

  private static NodeSettings threePorts(NodeSettings all) {
    return new NodeSettings(
        all.name(),
        all.data(),
        all.bindHost(),
        all.redisPort(),
        all.httpPort(),
        all.clusterPort(),
        all.members(),
        all.joins(),
        all.passwordFile(),
        all.tls(),
        all.log(),
        all.restartLeast(),
        all.restartGreatest(),
        all.stopLimit(),
        all.statusLimit());
  }
}
