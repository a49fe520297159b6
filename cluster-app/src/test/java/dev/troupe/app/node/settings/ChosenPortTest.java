package dev.troupe.app.node.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.app.place.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Where the data lane listens when the settings do not say. */
class ChosenPortTest {

  private final int cluster = Ports.freeBase(1) + 10;

  private int chosen(String more) {
    return ports(more).get(DeclaredPort.named("data"));
  }

  private Map<DeclaredPort, Integer> ports(String more) {
    String own =
        """
        troupe.node {
          name = n1, data = /tmp/some/where
          ports { redis = 1, http = 2, cluster = %d }
          members { n1 { host = 127.0.0.1 }, n2 { host = 127.0.0.1, cluster-port = %d } }
        }
        """
            .formatted(cluster, cluster + 10);
    var config = ConfigFactory.parseString(own + more);
    var all = config.withFallback(ConfigFactory.defaultReference()).resolve();
    return ChosenPort.in(NodeSettings.of(all), all).ports();
  }

  @Test
  void anOptionalPortIsForItsRoleAloneAndGivesWay() throws IOException {
    assertThat(ports("")).containsEntry(DeclaredPort.named("sftp"), cluster + 2);
    assertThat(ports("troupe.node.roles = [store, gfs]"))
        .doesNotContainKey(DeclaredPort.named("sftp"));
    assertThat(ports("troupe.node.ports.data = " + (cluster + 2)).values()).doesNotHaveDuplicates();
    try (ServerSocket taken =
        new ServerSocket(cluster + 2, 1, InetAddress.getByName("127.0.0.1"))) {
      assertThat(ports("").get(DeclaredPort.named("sftp")))
          .isNotNull()
          .isNotEqualTo(taken.getLocalPort());
    }
  }

  @Test
  void theSlotsPortGivesWayToPortsThatOlderFilesName() {
    int usual = cluster + 4;
    assertThat(ports("")).containsEntry(DeclaredPort.named("slots"), usual);
    for (String key : List.of("ports.http", "ports.zookeeper", "members.n2.redis-port")) {
      assertThat(ports("troupe.node." + key + " = " + usual).get(DeclaredPort.named("slots")))
          .isNotNull()
          .isNotEqualTo(usual);
    }
  }

  @Test
  void theWebHdfsPortLeavesMonitoringItsNumber() {
    String monitoring = "troupe.node.monitoring { allowed-networks = [\"10.0.0.0/8\"], port = %d }";
    assertThat(ports(monitoring.formatted(cluster + 5)))
        .containsEntry(DeclaredPort.named("webhdfs"), cluster + 6);
    assertThat(ports(monitoring.formatted(cluster + 6)).get(DeclaredPort.named("webhdfs")))
        .isNotNull()
        .isNotEqualTo(cluster + 6);
  }

  @Test
  void itIsTheOneBehindTheClusters() {
    assertThat(chosen("")).isEqualTo(cluster + 1);
    assertThat(chosen("troupe.node.ports.data = 3")).isEqualTo(3);
  }

  @Test
  void orAnyThatIsFreeIfThatIsTaken() throws IOException {
    try (ServerSocket taken =
        new ServerSocket(cluster + 1, 1, InetAddress.getByName("127.0.0.1"))) {
      assertThat(chosen(""))
          .isNotEqualTo(taken.getLocalPort())
          .matches(port -> Ports.isFree("127.0.0.1", port));
    }
    assertThat(chosen("troupe.node.ports.redis = " + (cluster + 1))).isNotEqualTo(cluster + 1);
    assertThat(chosen("troupe.raft.lane.port = " + (cluster + 1))).isNotEqualTo(cluster + 1);
  }

  /** It may want the port for something that only its own settings name, and start later. */
  @Test
  void orIfAnotherNodeOfTheMachineIsCloseBy() {
    assertThat(chosen("troupe.node.members.n2.cluster-port = " + (cluster + 3)))
        .isNotEqualTo(cluster + 1);
    assertThat(
            chosen(
                "troupe.node.members.n2 { host = 10.1.2.3, cluster-port = " + (cluster + 3) + "}"))
        .isEqualTo(cluster + 1);
  }
}
