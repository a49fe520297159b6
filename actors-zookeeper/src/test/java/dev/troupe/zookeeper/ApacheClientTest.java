package dev.troupe.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.CONTAINER;
import static org.apache.zookeeper.CreateMode.EPHEMERAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.CreateMode.PERSISTENT_SEQUENTIAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT_WITH_TTL;
import static org.apache.zookeeper.ZooDefs.Ids.ANYONE_ID_UNSAFE;
import static org.apache.zookeeper.ZooDefs.Ids.CREATOR_ALL_ACL;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.troupe.zookeeper.client.ClientSettings;
import dev.troupe.zookeeper.client.ZooKeeperClient;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** ZooKeeper's own client, unchanged, at three members. */
@Timeout(120)
class ApacheClientTest {
  @TempDir static Path folder;
  private static TestEnsemble ensemble;
  private static ZooKeeper one;
  private static ZooKeeper two;

  private final Events events = new Events();

  private static final class Events implements Watcher {
    final BlockingQueue<String> seen = new LinkedBlockingQueue<>();

    @Override
    public void process(WatchedEvent event) {
      if (event.getPath() != null) {
        seen.add(event.getType() + " " + event.getPath());
      }
    }

    void expect(String... next) throws InterruptedException {
      for (String event : next) {
        assertThat(seen.take()).isEqualTo(event);
      }
    }
  }

  @BeforeAll
  static void start() throws Exception {
    ensemble = new TestEnsemble(folder, 3, "containers.empty-for = 100 ms");
    one = ensemble.client(0);
    two = ensemble.client(1);
  }

  @AfterAll
  static void stop() {
    ensemble.close();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  private static String create(String path) throws Exception {
    return one.create(path, bytes(path), OPEN_ACL_UNSAFE, PERSISTENT);
  }

  private static org.apache.zookeeper.data.Stat stat() {
    return new org.apache.zookeeper.data.Stat();
  }

  @Test
  void anotherMemberShowsAWriteAfterSync() throws Exception {
    create("/grüße");
    var written = one.setData("/grüße", bytes("hello"), 0);
    two.sync("/grüße");
    var read = stat();
    assertThat(two.getData("/grüße", false, read)).isEqualTo(bytes("hello"));
    assertThat(read).isEqualTo(written);
    assertThat(read.getVersion()).isEqualTo(1);
    assertThat(read.getMzxid()).isGreaterThan(read.getCzxid());
    assertThatThrownBy(() -> two.delete("/grüße", 0))
        .isInstanceOf(KeeperException.BadVersionException.class);
    two.setData("/grüße", null, 1);
    assertThat(two.getData("/grüße", false, null)).isNull();
    assertThat(two.getChildren("/zookeeper", false)).containsExactly("config", "quota");
  }

  @Test
  @Tag("slow")
  void withLinearizableReadsAnotherMemberShowsAWriteWithoutSync(@TempDir Path folder)
      throws Exception {
    try (TestEnsemble strict = new TestEnsemble(folder, 3, "reads = linearizable")) {
      List<ZooKeeper> clients = List.of(strict.client(0), strict.client(1), strict.client(2));
      for (int version = 1; version <= 150; version++) {
        clients.get(version % 3).setData("/", null, version - 1);
        assertThat(clients.get((version + 1) % 3).exists("/", false).getVersion())
            .isEqualTo(version);
      }
    }
  }

  @Test
  void sequenceNumbersCountCreatesAndCversionCountsDeletesToo() throws Exception {
    create("/seq");
    one.delete(one.create("/seq/a-", null, OPEN_ACL_UNSAFE, PERSISTENT_SEQUENTIAL), -1);
    assertThat(one.create("/seq/", null, OPEN_ACL_UNSAFE, PERSISTENT_SEQUENTIAL))
        .isEqualTo("/seq/0000000001");
    assertThat(one.exists("/seq", false).getCversion()).isEqualTo(3);
    assertThat(one.getAllChildrenNumber("/seq")).isEqualTo(1);
  }

  @Test
  void aPipelinedReadSeesTheWriteBeforeItAndNotTheOneBehind() throws Exception {
    create("/pipeline");
    BlockingQueue<Integer> versions = new LinkedBlockingQueue<>();
    for (int i = 0; i < 3000; i++) {
      two.setData("/pipeline", null, i, (code, path, context, stat) -> {}, null);
      two.exists(
          "/pipeline", false, (code, path, context, stat) -> versions.add(stat.getVersion()), null);
    }
    for (int i = 1; i <= 3000; i++) {
      assertThat(versions.take()).isEqualTo(i);
    }
  }

  @Test
  void aMultiHasOneZxidOrChangesNothing() throws Exception {
    one.multi(
        List.of(
            Op.create("/multi", null, OPEN_ACL_UNSAFE, PERSISTENT),
            Op.create("/multi/a", null, OPEN_ACL_UNSAFE, PERSISTENT),
            Op.check("/multi", 0),
            Op.setData("/multi", bytes("x"), 0)));
    assertThat(one.exists("/multi", false).getMzxid())
        .isEqualTo(one.exists("/multi/a", false).getCzxid());
    List<Op> failing =
        List.of(Op.delete("/multi/a", 0), Op.check("/multi", 0), Op.delete("/multi", -1));
    KeeperException refusal = catchThrowableOfType(KeeperException.class, () -> one.multi(failing));
    assertThat(refusal.getResults())
        .extracting(result -> ((OpResult.ErrorResult) result).getErr())
        .containsExactly(0, -103, -2);
    List<OpResult> read =
        one.multi(List.of(Op.getChildren("/multi"), Op.getData("/missing"), Op.getData("/multi")));
    assertThat(((OpResult.GetChildrenResult) read.get(0)).getChildren()).containsExactly("a");
    assertThat(((OpResult.ErrorResult) read.get(1)).getErr()).isEqualTo(-101);
    assertThat(((OpResult.GetDataResult) read.get(2)).getData()).isEqualTo(bytes("x"));
  }

  @Test
  void watchesFireOnceOrStay() throws Exception {
    Events staying = new Events();
    two.addWatch("/watched", staying, AddWatchMode.PERSISTENT_RECURSIVE);
    two.exists("/watched", events);
    create("/watched");
    events.expect("NodeCreated /watched");
    two.getChildren("/watched", events);
    create("/watched/a");
    one.setData("/watched/a", null, -1);
    one.delete("/watched/a", -1);
    events.expect("NodeChildrenChanged /watched");
    staying.expect(
        "NodeCreated /watched",
        "NodeCreated /watched/a",
        "NodeDataChanged /watched/a",
        "NodeDeleted /watched/a");
    assertThat(events.seen).isEmpty();
    two.removeAllWatches("/watched", Watcher.WatcherType.Any, false);
    assertThatThrownBy(() -> two.removeAllWatches("/watched", Watcher.WatcherType.Any, false))
        .isInstanceOf(KeeperException.NoWatcherException.class);
  }

  @Test
  void anEphemeralEndsWithItsSession() throws Exception {
    ZooKeeper owner = ensemble.client(2);
    owner.create("/ephemeral", null, OPEN_ACL_UNSAFE, EPHEMERAL);
    assertThat(owner.getEphemerals("/e")).containsExactly("/ephemeral");
    assertThatThrownBy(() -> create("/ephemeral/child"))
        .isInstanceOf(KeeperException.NoChildrenForEphemeralsException.class);
    assertThat(one.exists("/ephemeral", events).getEphemeralOwner())
        .isEqualTo(owner.getSessionId());
    owner.close();
    events.expect("NodeDeleted /ephemeral");
  }

  @Test
  void containersAndTtlsGoByThemselves() throws Exception {
    one.addWatch("/passing", events, AddWatchMode.PERSISTENT_RECURSIVE);
    one.create("/passing", null, OPEN_ACL_UNSAFE, CONTAINER);
    var shown = stat();
    one.create("/passing/ttl", null, OPEN_ACL_UNSAFE, PERSISTENT_WITH_TTL, shown, 200);
    assertThat(shown.getEphemeralOwner()).isZero();
    events.expect(
        "NodeCreated /passing",
        "NodeCreated /passing/ttl",
        "NodeDeleted /passing/ttl",
        "NodeDeleted /passing");
  }

  @Test
  void anAclAdmitsItsIdentitiesAndHidesTheirDigests() throws Exception {
    ZooKeeper bob = ensemble.client(0);
    bob.addAuthInfo("digest", bytes("bob:secret"));
    bob.create("/private", null, CREATOR_ALL_ACL, PERSISTENT);
    assertThatThrownBy(() -> one.exists("/private", false))
        .isInstanceOf(KeeperException.NoAuthException.class);
    List<ACL> acl = new ArrayList<>(CREATOR_ALL_ACL);
    acl.add(new ACL(ZooDefs.Perms.READ, new org.apache.zookeeper.data.Id("ip", "127.0.0.0/8")));
    bob.setACL("/private", acl, 0);
    assertThat(one.getACL("/private", stat()).get(0).getId().getId()).isEqualTo("bob:x");
    assertThat(bob.getACL("/private", stat()).get(0).getId().getId())
        .isEqualTo("bob:fyVmFCwVbTJYrznoSu1koqYEYF0=");
    assertThat(bob.whoAmI()).extracting(who -> who.getUser()).containsExactly("127.0.0.1", "bob");
  }

  @Test
  void aChrootHidesItsPrefix() throws Exception {
    create("/jail");
    ZooKeeper jailed = ensemble.client(ensemble.address(2) + "/jail", 30_000);
    assertThat(jailed.create("/cell", null, OPEN_ACL_UNSAFE, PERSISTENT)).isEqualTo("/cell");
    assertThat(jailed.getChildren("/", false)).containsExactly("cell");
  }

  @Test
  void aHardQuotaInTheFormOfZkCliHolds() throws Exception {
    create("/limited");
    var quota = new org.apache.zookeeper.StatsTrack();
    quota.setCountHardLimit(2);
    create("/zookeeper/quota/limited");
    create("/zookeeper/quota/limited/zookeeper_stats");
    one.setData(create("/zookeeper/quota/limited/zookeeper_limits"), quota.getStatsBytes(), 0);
    create("/limited/a");
    assertThatThrownBy(() -> create("/limited/b"))
        .isInstanceOf(KeeperException.QuotaExceededException.class);
    assertThat(one.getData("/zookeeper/quota/limited/zookeeper_stats", false, null))
        .isEqualTo(bytes("count=2,bytes=18"));
  }

  @Test
  @Tag("slow")
  void aHundredThousandChildrenAreListedAndMoreForAClientThatTakesThem(@TempDir Path elsewhere)
      throws Exception {
    try (TestEnsemble alone = new TestEnsemble(elsewhere, 1, "")) {
      ZooKeeper client = alone.client(0);
      client.create("/wide", null, OPEN_ACL_UNSAFE, PERSISTENT);
      for (int batch = 0; batch < 20; batch++) {
        List<Op> creates = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
          creates.add(Op.create("/wide/" + (batch * 5_000 + i), null, OPEN_ACL_UNSAFE, PERSISTENT));
        }
        client.multi(creates);
      }
      assertThat(client.getChildren("/wide", false)).hasSize(100_000);

      String longPath = "/wide/" + "long".repeat(50_000);
      client.create(longPath, bytes(longPath), OPEN_ACL_UNSAFE, PERSISTENT);
      try (ZooKeeperClient roomy = ZooKeeperClient.open(ClientSettings.of(alone.address(0)))) {
        assertThat(roomy.getChildren("/wide").toCompletableFuture().join()).hasSize(100_001);
      }
      assertThat(client.getAllChildrenNumber("/wide")).isEqualTo(100_001);
    }
  }

  @Test
  void aRequestThatIsTooLongFailsAlone() throws Exception {
    create("/large");
    assertThatThrownBy(() -> one.setData("/large", new byte[3 << 20], -1))
        .isInstanceOf(KeeperException.MarshallingErrorException.class);
    one.setData("/large", new byte[1_000_000], 0);
    assertThat(one.getData("/large", false, null)).hasSize(1_000_000);
  }

  @Test
  void aBackupIsRestoredWithItsVersionsAndCounters(@TempDir Path elsewhere) throws Exception {
    create("/saved");
    one.setData("/saved", new byte[700_000], 0);
    one.delete(one.create("/saved/q-", null, OPEN_ACL_UNSAFE, PERSISTENT_SEQUENTIAL), -1);
    one.create("/saved/lock", null, OPEN_ACL_UNSAFE, EPHEMERAL);
    var noDeletes = new ArrayList<>(List.of(new ACL(Perms.ALL - Perms.DELETE, ANYONE_ID_UNSAFE)));
    one.setACL("/", noDeletes, -1);
    one.setData("/", new byte[] {7}, -1);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    long znodes = ensemble.member(2).backup(file);
    one.setACL("/", OPEN_ACL_UNSAFE, -1);
    byte[] backup = file.toByteArray();
    long token = 0;
    for (int later = 0; later < 5; later++) {
      token = one.setData("/saved", null, -1).getMzxid();
    }
    try (TestEnsemble other = new TestEnsemble(elsewhere, 1, "")) {
      ZooKeeperMember member = other.member(0);
      assertThatThrownBy(() -> member.restore(new ByteArrayInputStream(backup, 0, 600_000)))
          .hasMessageContaining("nothing was restored");
      assertThat(member.restore(new ByteArrayInputStream(backup))).isEqualTo(znodes);
      assertThatThrownBy(() -> member.restore(new ByteArrayInputStream(backup)))
          .hasMessageContaining("exists already");
      ZooKeeper client = other.client(0);
      assertThat(client.exists("/saved", false).getVersion()).isEqualTo(1);
      assertThat(client.getChildren("/saved", false)).isEmpty();
      assertThat(client.getACL("/", null)).isEqualTo(noDeletes);
      assertThat(client.getData("/", false, null)).containsExactly(7);
      var next = stat();
      assertThat(client.create("/saved/q-", null, OPEN_ACL_UNSAFE, PERSISTENT_SEQUENTIAL, next))
          .isEqualTo("/saved/q-0000000002");
      assertThat(next.getCzxid()).isGreaterThan(token);
    }
  }
}
