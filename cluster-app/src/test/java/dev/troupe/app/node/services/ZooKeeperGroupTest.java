package dev.troupe.app.node.services;

import static dev.troupe.app.node.services.ZooKeeperUser.status;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.MainInThisJvm;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.place.Place;
import dev.troupe.testing.Await;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One tree lives through what operators and accidents do to a cluster. */
@Tag("slow")
@Tag("zookeeper")
@Tag("cluster")
class ZooKeeperGroupTest {
  private static final String ROLES = "troupe.node.roles = [store, zookeeper]\n";
  private static final String NOT_SERVING = "not currently serving";

  @TempDir Path folder;
  private final ZooKeeperUser user = new ZooKeeperUser();
  private NodesInThisJvm nodes;

  @AfterEach
  void stop() throws Exception {
    user.closeClients();
    nodes.stop();
  }

  private void startAndWrite(int count, String settings) throws Exception {
    NodesInThisJvm.configure(folder, settings);
    nodes = new NodesInThisJvm(folder, count, AllServices::start);
    nodes.remember();
    ZooKeeper client = user.connect(node(0));
    acrossElections(
        () -> {
          if (client.exists("/kept", false) == null) {
            client.create("/kept", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
          }
        });
    user.closeClients();
  }

  private interface Step {
    void run() throws KeeperException, InterruptedException;
  }

  /** A member without a leader ends its connections, and a busy machine may take the leader. */
  private static void acrossElections(Step step) {
    Await.until(
        () -> {
          try {
            step.run();
            return true;
          } catch (KeeperException.ConnectionLossException e) {
            return false;
          } catch (KeeperException | InterruptedException e) {
            throw new AssertionError(e);
          }
        });
  }

  private Place node(int index) {
    return nodes.places().get(index);
  }

  private void assertKept(Place node) throws Exception {
    ZooKeeperUser.awaitReady(node);
    ZooKeeper client = user.connect(node);
    acrossElections(() -> assertThat(client.exists("/kept", false)).isNotNull());
    user.closeClients();
  }

  private static Set<String> voters(Place node) {
    return status(node, "/services/zookeeper/voters")
        .propertyStream()
        .map(voter -> voter.getKey())
        .collect(Collectors.toSet());
  }

  private void members(String... words) {
    String[] line =
        Stream.of(List.of("members"), List.of(words), List.of("--data", folder.toString()))
            .flatMap(List::stream)
            .toArray(String[]::new);
    StringWriter said = new StringWriter();
    PrintWriter both = new PrintWriter(said, true);
    int status = MainInThisJvm.run(both, both, line);
    assertThat(status).as(said.toString()).isZero();
  }

  @Test
  void theGroupFollowsTheStoresMembersAndOutlivesAnActorSystem() throws Exception {
    startAndWrite(2, ROLES);
    Place n3 = nodes.join();
    assertThat(ZooKeeperUser.word(n3, "ruok")).isEqualTo("imok\n");
    assertThat(ZooKeeperUser.word(n3, "srvr")).contains(NOT_SERVING);
    members("add", "n3", "127.0.0.1:" + n3.cluster());
    assertKept(n3);

    nodes.system(1).terminate();
    nodes.awaitReady(1, 2);
    assertKept(node(1));

    members("remove", "n1");
    Await.until(() -> voters(n3).equals(Set.of("n2", "n3")));
    nodes.stop(0);
    assertKept(n3);
  }

  @Test
  @Tag("soak")
  void aNodeWithALostDiskFoundsNoSecondTree() throws Exception {
    startAndWrite(3, ROLES + "troupe.raft.membership.founding-wait = 1 ms");
    nodes.stop();
    String settings = Files.readString(node(2).configFile());
    Disk.deleteTree(node(2).data());
    Disk.replace(node(2).configFile(), settings);
    nodes.start(2);
    assertThat(ZooKeeperUser.word(node(2), "srvr")).contains(NOT_SERVING);
    nodes.start(0);
    nodes.start(1);
    assertKept(node(2));
    nodes.stop(0);
    assertKept(node(2));
  }

  /** The two that come later would be a majority of founders, had they noted nothing. */
  @Test
  @Tag("soak")
  void nodesThatGetTheRoleLaterJoinAndThoseThatLoseItLeave() throws Exception {
    startAndWrite(3, ROLES + "troupe.node.members { n2.roles = [store], n3.roles = [store] }");
    assertThat(status(node(1), "/ports/zookeeper").isMissingNode()).isTrue();
    assertThat(user.send(ZooKeeperUser.command(node(1), "/ruok")).statusCode()).isEqualTo(404);
    nodes.stop();
    NodesInThisJvm.configure(folder, ROLES + "troupe.raft.membership.founding-wait = 1 ms");
    nodes.start(1);
    nodes.start(2);
    nodes.awaitReady(1, 1);
    assertThat(ZooKeeperUser.word(node(1), "srvr")).contains(NOT_SERVING);
    nodes.start(0);
    assertKept(node(1));
    assertKept(node(2));

    nodes.stop(0);
    NodesInThisJvm.configure(folder, ROLES + "troupe.node.members.n1.roles = [store]");
    nodes.start(0);
    Await.until(() -> voters(node(1)).equals(Set.of("n2", "n3")));
    assertKept(node(2));
  }

  @Test
  @Tag("soak")
  void aMovedClusterWritesItsNewAddressesIntoTheLog() throws Exception {
    startAndWrite(3, ROLES);
    NodesInThisJvm old = nodes;
    nodes = NodesInThisJvm.prepare(folder, 3, AllServices::start); // the old ports are taken
    old.stop();
    for (int i = 0; i < 3; i++) {
      nodes.start(i);
    }
    for (Place node : nodes.places()) {
      assertKept(node);
      String voter = "/services/zookeeper/voters/" + node.name();
      Await.until(() -> status(node(0), voter).asText().endsWith(":" + node.cluster()));
    }
  }
}
