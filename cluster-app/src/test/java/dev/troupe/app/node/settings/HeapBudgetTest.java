package dev.troupe.app.node.settings;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.ServiceCatalog;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.raft.RaftStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HeapBudgetTest {

  private static final long MIB = 1 << 20;
  private static final long HEAP = 400 * MIB;
  private static final String LOGS = "troupe.raft.node.log-bytes";
  private static final Config DEFAULTS = ConfigFactory.defaultReference();

  private static Config complete(HeapBudget budget, Config config) {
    Config complete = budget.in(config);
    assertThat(budget.missing(complete)).isNegative();
    return complete;
  }

  @Test
  void servicesComeFirstAndAStoreFilledBeforeThemKeepsItsQuarter() {
    HeapBudget budget = HeapBudget.of(DEFAULTS, 128 * MIB, 512 * MIB);
    Config complete = complete(budget, DEFAULTS);
    assertThat(complete.getBytes("troupe.kv.max-bytes")).isEqualTo(128 * MIB);
    assertThat(complete.getBytes("troupe.redis.max-bytes-in-flight")).isEqualTo(64 * MIB);
    assertThat(complete.getBytes("troupe.raft.node.log-bytes")).isEqualTo(64 * MIB);
    assertThat(complete.getBytes("troupe.raft.node.max-uncommitted-bytes")).isEqualTo(64 * MIB);
  }

  @Test
  void withLittleHeapTheStoreHasAThirdOfWhatIsLeft() {
    HeapBudget budget = HeapBudget.of(DEFAULTS, 128 * MIB, 256 * MIB);
    assertThat(complete(budget, DEFAULTS).getBytes("troupe.kv.max-bytes")).isEqualTo(128 * MIB / 3);
  }

  @Test
  void whatIsLentComesFromTheSparePartFirstAndNeverFromTheKeys() {
    HeapBudget usual = HeapBudget.of(DEFAULTS, 128 * MIB, 512 * MIB);
    assertThat(complete(usual.lend(36 * MIB), DEFAULTS)).isEqualTo(usual.in(DEFAULTS));
    HeapBudget small = HeapBudget.of(DEFAULTS, 128 * MIB, 256 * MIB);
    HeapBudget lent = small.lend(36 * MIB);
    assertThat(lent.state()).isEqualTo(small.state());
    assertThat(lent.waiting()).isLessThan(small.waiting());
    assertThat(lent.missing(lent.in(DEFAULTS))).isNotPositive();
  }

  @Test
  void theKeysGiveWayOnlyIfThatMakesAllFit() {
    HeapBudget usual = HeapBudget.of(DEFAULTS, 128 * MIB, 512 * MIB);
    HeapBudget tight = usual.lend(200 * MIB);
    assertThat(tight.state()).isBetween(119 * MIB, 121 * MIB);
    assertThat(tight.missing(tight.in(DEFAULTS))).isZero();
    assertThat(usual.lend(300 * MIB).state()).isEqualTo(usual.state());
  }

  @Test
  void theReplicasHaveTheirShareOnEachNode() {
    Config own =
        ConfigFactory.parseString("troupe.gfs.chunkserver.max-replicas = 3000")
            .withFallback(file("n2"));
    NodeSettings node = NodeSettings.of(own);
    assertThat(ServiceCatalog.heap(own, node, node.roles(), HEAP).services() - services("n2"))
        .isEqualTo(2_000 * 541);
  }

  @Test
  void aNodeTellsTheMasterHowManyFilesItsHeapHolds() {
    assertThat(ServiceCatalog.announcements(file("n2"), NodeSettings.of(file("n2"))))
        .contains("gfs-files-1000")
        .doesNotContain("gfs-files-auto");
  }

  @Test
  void withMuchHeapNoDefaultGrowsBeyondItself() {
    HeapBudget budget = HeapBudget.of(DEFAULTS, 0, 65_536 * MIB);
    assertThat(complete(budget, DEFAULTS).getBytes("troupe.redis.max-bytes-in-flight"))
        .isEqualTo(512 * MIB);
  }

  @Test
  void whatAnOperatorSetsStaysAndTheOthersMakeRoom() {
    Config own =
        ConfigFactory.parseString(
                "troupe { kv.max-bytes = 300 MiB, redis.max-bytes-in-flight = 9 MiB }")
            .withFallback(DEFAULTS);
    HeapBudget budget = HeapBudget.of(own, 64 * MIB, 512 * MIB);
    Config complete = complete(budget, own);
    assertThat(complete.getBytes("troupe.kv.max-bytes")).isEqualTo(300 * MIB);
    assertThat(complete.getBytes("troupe.redis.max-bytes-in-flight")).isEqualTo(9 * MIB);
    assertThat(complete.getBytes("troupe.raft.node.log-bytes")).isEqualTo(37 * MIB);
  }

  @Test
  void tooMuchIsFoundOut() {
    Config own = ConfigFactory.parseString("troupe.kv.max-bytes = 600 MiB").withFallback(DEFAULTS);
    HeapBudget budget = HeapBudget.of(own, 64 * MIB, 512 * MIB);
    assertThat(budget.missing(budget.in(own))).isGreaterThan(152 * MIB);
  }

  @Test
  void theNamesOfAllFilesAreInTheHeapOfAPinnedMastersNodeAlone() {
    assertThat(services("n1") - services("n2")).isEqualTo(1_000 * 150 + 20_000_000);
  }

  @Test
  void anOpenWebHdfsPortHasAShareThatTheKeysDoNotPayFor() {
    HeapBudget open = withWebHdfs("max-transfers = 5");
    HeapBudget closed = withWebHdfs("enabled = off");
    assertThat(open.services() - closed.services()).isEqualTo(10 * MIB);
    assertThat(open.state()).isEqualTo(closed.state());
  }

  private static HeapBudget withWebHdfs(String key) {
    Config own = ConfigFactory.parseString("troupe.webhdfs." + key).withFallback(file("n1"));
    NodeSettings node = NodeSettings.of(own);
    return ServiceCatalog.heap(own, node, node.roles(), HEAP);
  }

  @Test
  void theLogsHaveTheHeapOfAServiceUntilItsFirstUse() {
    NodeSettings node = NodeSettings.of(file("n1"));
    Config complete = ServiceCatalog.heap(file("n1"), node, node.roles(), HEAP).in(file("n1"));
    Service zooKeeper = new Service(true);
    AtomicLong lent = new AtomicLong();
    HeapLoan loan = new HeapLoan(complete, node, HEAP, services(node, zooKeeper), lent::set);
    loan.run();
    List<String> others = node.roles().stream().filter(role -> !role.equals("zookeeper")).toList();
    assertThat(lent).hasPositiveValue();
    assertThat(lent.get() + complete.getBytes(LOGS))
        .isEqualTo(
            ServiceCatalog.heap(file("n1"), node, others, HEAP).in(file("n1")).getBytes(LOGS));
    zooKeeper.unused = false;
    loan.run();
    assertThat(lent).hasValue(0);
    zooKeeper.unused = true; // its member restarts, and reads its snapshot again
    loan.run();
    assertThat(lent).hasValue(0);
  }

  @Test
  void anOperatorsBoundOfTheLogsBorrowsNothing() {
    Config own = ConfigFactory.parseString(LOGS + " = 5 MiB").withFallback(file("n1"));
    NodeSettings node = NodeSettings.of(own);
    Config complete = ServiceCatalog.heap(own, node, node.roles(), HEAP).in(own);
    AtomicLong lent = new AtomicLong(-1);
    new HeapLoan(complete, node, HEAP, services(node, new Service(true)), lent::set).run();
    assertThat(lent).hasValue(0);
  }

  private static Map<String, NodeService.Running> services(NodeSettings node, Service zooKeeper) {
    return node.roles().stream()
        .collect(toMap(r -> r, r -> r.equals("zookeeper") ? zooKeeper : new Service(false)));
  }

  private static final class Service implements NodeService.Running {
    boolean unused;

    Service(boolean unused) {
      this.unused = unused;
    }

    @Override
    public boolean isUnused() {
      return unused;
    }

    @Override
    public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
      return CompletableFuture.completedFuture(ServiceStatus.ready());
    }

    @Override
    public void close() {}
  }

  private static long services(String name) {
    NodeSettings node = NodeSettings.of(file(name));
    return ServiceCatalog.heap(file(name), node, node.roles(), HEAP).services();
  }

  private static Config file(String node) {
    return ConfigFactory.parseString(
            """
            troupe.gfs.master-node = n1
            troupe.gfs.master.files = 1000
            troupe.gfs.chunkserver.max-replicas = 1000
            troupe.webhdfs.max-transfers = 8
            troupe.node {
              name = %s
              data = /tmp/some/where
              members { n1 { host = 127.0.0.1 }, n2 { host = 127.0.0.2 } }
            }
            """
                .formatted(node))
        .withFallback(DEFAULTS)
        .resolve();
  }
}
