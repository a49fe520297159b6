package dev.troupe.app.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.node.services.PlayedServices;
import dev.troupe.raft.RaftStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Two nodes in this JVM: what ends an ActorSystem does not end the node. */
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
@Tag("slow")
@Tag("node")
@Tag("cluster")
class NodeRuntimeTest {

  @TempDir Path folder;
  private NodesInThisJvm nodes;

  @BeforeEach
  void start() {
    NodesInThisJvm.configure(folder, "troupe.node.roles = [gfs]"); // no store says who leads
    nodes =
        new NodesInThisJvm(
            folder,
            2,
            (system, settings) -> PlayedServices.start(system, settings, List.of(new Idle())));
  }

  @AfterEach
  void stop() throws Exception {
    nodes.stop();
  }

  @Test
  void aDownedNodeComesBackByItself() {
    assertThat(nodes.said()).containsExactlyInAnyOrder("n1", "n2");
    nodes.down(0, 1);
    nodes.awaitReady(1, 2);
    assertThat(nodes.said()).hasSize(2);
    assertThat(nodes.generation(0)).isEqualTo(1);
  }

  @Test
  void aQuarantinedNodeComesBackByItself() {
    nodes.quarantine(0, 1);
    nodes.awaitReady(1, 2);
    assertThat(nodes.generation(0)).isEqualTo(1);
  }

  /** Plays nothing under another's name, and is ready once the node is in the cluster. */
  private static final class Idle implements NodeService {
    @Override
    public String name() {
      return "gfs";
    }

    @Override
    public Running start(NodeContext node) {
      return new Running() {
        @Override
        public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
          boolean up = Cluster.get(node.system()).selfMember().status().equals(MemberStatus.up());
          return CompletableFuture.completedFuture(
              up ? ServiceStatus.ready() : ServiceStatus.unready("is not up"));
        }

        @Override
        public void close() {}
      };
    }
  }
}
