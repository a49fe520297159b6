package dev.troupe.zookeeper.server;

import static dev.troupe.zookeeper.TestEnsemble.LIMIT;
import static org.apache.zookeeper.CreateMode.CONTAINER;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.testing.Await;
import dev.troupe.testkit.process.TcpRelay;
import dev.troupe.zookeeper.RawClient;
import dev.troupe.zookeeper.ServerReport;
import dev.troupe.zookeeper.TestEnsemble;
import java.io.EOFException;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.zookeeper.KeeperException.QuotaExceededException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How much a member takes: of bytes and znodes below a quota, of connections, and of watches. */
@Timeout(120)
class ZooKeeperLimitsTest {
  private static final int OPERATIONS_IN_A_MULTI = 5_000;

  private static TestEnsemble ensemble;
  private static ZooKeeper client;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    ensemble = new TestEnsemble(folder, 1, "");
    client = ensemble.client(0);
  }

  @AfterAll
  static void stop() {
    ensemble.close();
  }

  private static ServerReport report(TestEnsemble of) {
    return of.member(0).report(ServerReport.Detail.SUMS, LIMIT).toCompletableFuture().join();
  }

  private static void await(TestEnsemble of, Predicate<ServerReport> condition) {
    Await.asserted(LIMIT, () -> assertThat(report(of)).matches(condition));
  }

  private static void create(String path, int bytes) throws Exception {
    client.create(path, new byte[bytes], OPEN_ACL_UNSAFE, PERSISTENT);
  }

  private static void resize(String path, int bytes) throws Exception {
    client.setData(path, new byte[bytes], -1);
  }

  /** Gives a znode a quota, as zkCli's setquota does. */
  private static void setQuota(String path, Consumer<StatsTrack> limits) throws Exception {
    StatsTrack quota = new StatsTrack();
    limits.accept(quota);
    create(Quotas.quotaPath(path), 0);
    client.create(Quotas.limitPath(path), quota.getStatsBytes(), OPEN_ACL_UNSAFE, PERSISTENT);
  }

  @Test
  void aZnodeBeyondASoftQuotaIsMadeAndCounted() throws Exception {
    create("/few", 0);
    setQuota("/few", quota -> quota.setCount(2));
    long before = report(ensemble).overQuota();
    create("/few/a", 0);
    assertThat(report(ensemble).overQuota()).isEqualTo(before);
    create("/few/a/b", 0);
    assertThat(report(ensemble).overQuota()).isEqualTo(before + 1);
    resize("/few/a/b", 100);
    create("/few-more", 0);
    assertThat(report(ensemble).overQuota()).isEqualTo(before + 1);
  }

  @Test
  void bytesBeyondASoftQuotaAreWrittenAndCounted() throws Exception {
    create("/small", 4);
    setQuota("/small", quota -> quota.setBytes(10));
    long before = report(ensemble).overQuota();
    create("/small/a", 6);
    assertThat(report(ensemble).overQuota()).isEqualTo(before);
    resize("/small/a", 7);
    assertThat(client.getData("/small/a", false, null)).hasSize(7);
    assertThat(report(ensemble).overQuota()).isEqualTo(before + 1);
    // The operation that is within all quotas must not hide the one before it.
    client.multi(List.of(Op.setData("/small/a", new byte[8], -1), Op.setData("/small", null, -1)));
    assertThat(report(ensemble).overQuota()).isEqualTo(before + 2);
  }

  @Test
  void aHardQuotaTakesItsLastByteAndNoMore() throws Exception {
    create("/hard", 4);
    setQuota("/hard", quota -> quota.setByteHardLimit(10));
    create("/hard/a", 6);
    assertThatThrownBy(() -> resize("/hard/a", 7)).isInstanceOf(QuotaExceededException.class);
    assertThatThrownBy(() -> resize("/hard", 5)).isInstanceOf(QuotaExceededException.class);
    assertThatThrownBy(() -> create("/hard/a/b", 1)).isInstanceOf(QuotaExceededException.class);
    assertThat(client.getData("/hard/a", false, null)).hasSize(6);
    resize("/hard", 3);
    create("/hard/a/b", 1);
  }

  @Test
  void aWriteThatNeedsNoMoreBytesPassesAnExceededHardQuota() throws Exception {
    create("/over", 20);
    setQuota("/over", quota -> quota.setByteHardLimit(10));
    resize("/over", 20);
    resize("/over", 15);
    create("/over/empty", 0);
    assertThatThrownBy(() -> resize("/over", 16)).isInstanceOf(QuotaExceededException.class);
  }

  /** Clients take a znode with an owner for an ephemeral, which can have no children. */
  @Test
  void aContainerShowsNoOwner() throws Exception {
    var made = new org.apache.zookeeper.data.Stat();
    client.create("/container", null, OPEN_ACL_UNSAFE, CONTAINER, made);
    assertThat(made.getCzxid()).isPositive();
    assertThat(made.getEphemeralOwner()).isZero();
    assertThat(client.exists("/container", false).getEphemeralOwner()).isZero();
  }

  @Test
  void aConnectionBeyondTheLimitIsTurnedAwayUntilOneHasLeft(@TempDir Path folder) throws Exception {
    try (TestEnsemble small = new TestEnsemble(folder, 1, "max-connections = 2");
        RawClient staying = RawClient.connected(small.port(0))) {
      // The second time shows that neither a refusal nor a departure changes the number of places.
      for (int time = 0; time < 2; time++) {
        try (RawClient last = RawClient.connected(small.port(0));
            RawClient beyond = new RawClient(small.port(0))) {
          assertThatThrownBy(() -> beyond.hello(0, 40_000, 0, new byte[16]).granted())
              .isInstanceOfAny(EOFException.class, SocketException.class);
          assertThat(last.ping().next().error()).isZero();
        }
        await(small, report -> report.connections() == 1);
      }
      assertThat(staying.ping().next().error()).isZero();
    }
  }

  /** So many that the client sets them again in several requests. */
  @Test
  @Tag("slow")
  void twentyThousandWatchesSurviveAReconnect() throws Exception {
    List<String> data = paths("/data", 8_000);
    List<String> missing = paths("/missing", 8_000);
    List<String> parents = paths("/parents", 4_000);
    inMultis(data, ZooKeeperLimitsTest::creation);
    inMultis(parents, ZooKeeperLimitsTest::creation);
    BlockingQueue<WatchedEvent> seen = new LinkedBlockingQueue<>();
    Watcher watcher = seen::add;
    try (TcpRelay relay = TcpRelay.to(ensemble.port(0))) {
      ZooKeeper far = ensemble.client("127.0.0.1:" + relay.port(), 40_000);
      data.forEach(path -> far.exists(path, watcher, (code, at, context, stat) -> {}, null));
      missing.forEach(path -> far.exists(path, watcher, (code, at, context, stat) -> {}, null));
      parents.forEach(path -> far.getChildren(path, watcher, (code, at, context, all) -> {}, null));
      far.sync("/");
      assertThat(report(ensemble).watches()).isEqualTo(20_000);

      relay.cut();
      relay.heal();
      assertThat(seen.take().getState()).isEqualTo(KeeperState.Disconnected);
      assertThat(seen.take().getState()).isEqualTo(KeeperState.SyncConnected);
      far.sync("/"); // the client sends its watches ahead of all requests
      assertThat(report(ensemble).watches()).isEqualTo(20_000);

      inMultis(data, path -> Op.setData(path, null, -1));
      expect(seen, Watcher.Event.EventType.NodeDataChanged, data);
      inMultis(missing, ZooKeeperLimitsTest::creation);
      expect(seen, Watcher.Event.EventType.NodeCreated, missing);
      inMultis(parents, path -> creation(path + "/child"));
      expect(seen, Watcher.Event.EventType.NodeChildrenChanged, parents);
      far.close(); // while the relay can still carry its last request
    }
  }

  /** Makes a folder, and returns paths in it. */
  private static List<String> paths(String folder, int count) throws Exception {
    create(folder, 0);
    return IntStream.range(0, count).mapToObj(i -> folder + "/" + i).toList();
  }

  private static Op creation(String path) {
    return Op.create(path, null, OPEN_ACL_UNSAFE, PERSISTENT);
  }

  private static void inMultis(List<String> paths, Function<String, Op> write) throws Exception {
    for (int from = 0; from < paths.size(); from += OPERATIONS_IN_A_MULTI) {
      client.multi(paths.stream().skip(from).limit(OPERATIONS_IN_A_MULTI).map(write).toList());
    }
  }

  private static void expect(
      BlockingQueue<WatchedEvent> seen, Watcher.Event.EventType type, List<String> paths)
      throws InterruptedException {
    for (String path : paths) {
      WatchedEvent event = seen.take();
      assertThat(event.getType() + " " + event.getPath()).isEqualTo(type + " " + path);
    }
  }
}
