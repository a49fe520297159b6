package dev.troupe.zookeeper.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.AddWatchMode.PERSISTENT_RECURSIVE;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.KeeperException.Code.NOAUTH;
import static org.apache.zookeeper.KeeperException.Code.OK;
import static org.apache.zookeeper.KeeperException.Code.RUNTIMEINCONSISTENCY;
import static org.apache.zookeeper.ZooDefs.Ids.ANYONE_ID_UNSAFE;
import static org.apache.zookeeper.ZooDefs.Ids.CREATOR_ALL_ACL;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.troupe.zookeeper.ServerReport;
import dev.troupe.zookeeper.TestEnsemble;
import dev.troupe.zookeeper.tree.AclRules;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What an ACL keeps from whom, as ZooKeeper's own client sees it. */
@Timeout(120)
class ZooKeeperAclTest {
  private static final byte[] DATA = {1};
  private static final int NONE = 0;

  private static TestEnsemble ensemble;
  private static ZooKeeper owner;

  /** Has an identity too, so that having any at all is not enough. */
  private static ZooKeeper guest;

  /** An operation at a znode, and the one permission that it needs there or at the parent. */
  enum Operation {
    CREATE(Perms.CREATE, NONE),
    DELETE(Perms.DELETE, NONE),
    SET_DATA(NONE, Perms.WRITE),
    SET_ACL(NONE, Perms.ADMIN),
    CHECK(NONE, Perms.READ);

    final int atParent;
    final int atOwn;

    Operation(int atParent, int atOwn) {
      this.atParent = atParent;
      this.atOwn = atOwn;
    }

    void alone(ZooKeeper client, String path) throws Exception {
      switch (this) {
        case CREATE -> client.create(path + "-sibling", DATA, OPEN_ACL_UNSAFE, PERSISTENT);
        case DELETE -> client.delete(path, -1);
        case SET_DATA -> client.setData(path, DATA, -1);
        case SET_ACL -> client.setACL(path, OPEN_ACL_UNSAFE, -1);
        case CHECK -> throw new IllegalArgumentException("only a multi has a check");
      }
    }

    Op inMulti(String path) {
      return switch (this) {
        case CREATE -> Op.create(path + "-sibling", DATA, OPEN_ACL_UNSAFE, PERSISTENT);
        case DELETE -> Op.delete(path, -1);
        case SET_DATA -> Op.setData(path, DATA, -1);
        case CHECK -> Op.check(path, -1);
        case SET_ACL -> throw new IllegalArgumentException("a multi has no setACL");
      };
    }
  }

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    ensemble = new TestEnsemble(folder, 1, "");
    owner = ensemble.client(0);
    owner.addAuthInfo("digest", "owner:secret".getBytes(UTF_8));
    guest = ensemble.client(0);
    guest.addAuthInfo("digest", "guest:secret".getBytes(UTF_8));
  }

  @AfterAll
  static void stop() {
    ensemble.close();
  }

  /** Makes a znode that gives all to the owner, and has one more entry. */
  private static String create(String path, ACL entry) throws Exception {
    List<ACL> acl = new ArrayList<>(CREATOR_ALL_ACL);
    acl.add(entry);
    return owner.create(path, null, acl, PERSISTENT);
  }

  private static ACL anyone(int perms) {
    return new ACL(perms, ANYONE_ID_UNSAFE);
  }

  private static ACL range(String range) {
    return new ACL(Perms.ALL, new org.apache.zookeeper.data.Id("ip", range));
  }

  /** A child where the guest has all permissions but the needed one, also at the parent. */
  private static String allBut(Operation operation, String parent) throws Exception {
    create(parent, anyone(Perms.ALL & ~operation.atParent));
    return create(parent + "/child", anyone(Perms.ALL & ~operation.atOwn));
  }

  /** A child where the guest has no permission but the needed one, also at the parent. */
  private static String only(Operation operation, String parent) throws Exception {
    create(parent, anyone(operation.atParent));
    return create(parent + "/child", anyone(operation.atOwn));
  }

  /** Every change of the tree raises it, and a refused write does not. */
  private static long zxid() {
    var report = ensemble.member(0).report(ServerReport.Detail.SUMS, TestEnsemble.LIMIT);
    return report.toCompletableFuture().join().zxid();
  }

  @ParameterizedTest
  @EnumSource(names = "CHECK", mode = EnumSource.Mode.EXCLUDE)
  void aWriteIsRefusedToWhoLacksItsPermission(Operation write) throws Exception {
    String path = allBut(write, "/refused-" + write);
    long before = zxid();
    assertThatThrownBy(() -> write.alone(guest, path)).isInstanceOf(NoAuthException.class);
    assertThat(zxid()).isEqualTo(before);
    write.alone(owner, path);
    assertThat(zxid()).isGreaterThan(before);
  }

  @ParameterizedTest
  @EnumSource(names = "CHECK", mode = EnumSource.Mode.EXCLUDE)
  void aWriteNeedsNoOtherPermission(Operation write) throws Exception {
    String path = only(write, "/allowed-" + write);
    long before = zxid();
    write.alone(guest, path);
    assertThat(zxid()).isGreaterThan(before);
  }

  @ParameterizedTest
  @EnumSource(names = "SET_ACL", mode = EnumSource.Mode.EXCLUDE)
  void oneRefusedOperationUndoesItsMulti(Operation operation) throws Exception {
    String open = create("/open-" + operation, anyone(Perms.ALL));
    Op harmless = Op.setData(open, DATA, -1);
    String path = allBut(operation, "/multi-refused-" + operation);
    List<Op> multi = List.of(harmless, operation.inMulti(path), harmless);

    assertThat(catchThrowableOfType(KeeperException.class, () -> guest.multi(multi)))
        .isInstanceOfSatisfying(
            NoAuthException.class,
            refusal ->
                assertThat(refusal.getResults())
                    .extracting(result -> Code.get(((OpResult.ErrorResult) result).getErr()))
                    .containsExactly(OK, NOAUTH, RUNTIMEINCONSISTENCY));
    assertThat(owner.exists(open, false).getVersion()).isZero();
    owner.multi(multi);
    assertThat(owner.exists(open, false).getVersion()).isEqualTo(2);
  }

  @ParameterizedTest
  @EnumSource(names = "SET_ACL", mode = EnumSource.Mode.EXCLUDE)
  void anOperationInAMultiNeedsNoOtherPermission(Operation operation) throws Exception {
    String path = only(operation, "/multi-allowed-" + operation);
    assertThat(guest.multi(List.of(operation.inMulti(path)))).hasSize(1);
  }

  @Test
  void aMultiObeysTheAclThatItHasJustMade() throws Exception {
    List<ACL> childless = new ArrayList<>(List.of(anyone(Perms.ALL & ~Perms.CREATE)));
    List<Op> multi =
        List.of(
            Op.create("/fresh", null, childless, PERSISTENT),
            Op.create("/fresh/child", null, OPEN_ACL_UNSAFE, PERSISTENT));
    assertThatThrownBy(() -> guest.multi(multi)).isInstanceOf(NoAuthException.class);
    assertThat(guest.exists("/fresh", false)).isNull();
  }

  /** Most pairs differ by the one bit at which 127.0.0.1 leaves the range. */
  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, true",
    "127.0.0.0, false",
    "127.0.0.0/31, true",
    "127.0.0.0/32, false",
    "127.0.0.9/28, true",
    "127.0.0.9/29, false",
    "127.128.0.0/8, true",
    "127.128.0.0/9, false",
    "126.0.0.0/7, true",
    "126.0.0.0/8, false",
    "255.0.0.0/0, true",
    "255.0.0.0/1, false",
    "::/0, false",
    "::1, false",
    "::7f00:1/128, false"
  })
  void anIpRangeAdmitsLoopbackOnlyIfItHasIt(String range, boolean admits) throws Exception {
    String path = create("/ip-" + range.replace('/', '_'), range(range));
    assertThat(catchThrowableOfType(NoAuthException.class, () -> guest.getData(path, false, null)))
        .matches(refusal -> (refusal == null) == admits, admits ? "a read" : "a refused read");
    assertThat(catchThrowableOfType(NoAuthException.class, () -> guest.setData(path, DATA, -1)))
        .matches(refusal -> (refusal == null) == admits, admits ? "a write" : "a refused write");
  }

  /** Without a socket, as not every machine has IPv6. The address has the form that Java gives. */
  @ParameterizedTest
  @CsvSource({
    "::1, true",
    "::/127, true",
    "::/128, false",
    "0:0:0:0:8000::/64, true",
    "0:0:0:0:8000::/65, false",
    "8000::/0, true",
    "8000::/1, false",
    "0.0.0.0/0, false"
  })
  void anIpRangeAdmitsAnIpv6AddressOnlyIfItHasIt(String range, boolean admits) {
    List<Acl> acl = List.of(new Acl(Acl.ALL, new Id(Id.IP, range)));
    List<Id> client = List.of(new Id(Id.IP, "0:0:0:0:0:0:0:1"));
    assertThat(AclRules.allows(acl, Acl.READ, client)).isEqualTo(admits);
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1/33", "::1/129", "127.0.0.1/-1", "127.0.0.1/", "127.0.0", "localhost"})
  void whatIsNoIpRangeIsNotStored(String range) {
    assertThatThrownBy(() -> create("/no-range", range(range)))
        .isInstanceOf(KeeperException.InvalidACLException.class);
  }

  @Test
  void aWatcherHearsOnlyOfZnodesThatItMayRead() throws Exception {
    create("/watched", anyone(Perms.ALL));
    BlockingQueue<String> toOwner = watch(owner, "/watched");
    BlockingQueue<String> toGuest = watch(guest, "/watched");

    create("/watched/secret", anyone(Perms.ALL & ~Perms.READ));
    owner.setData("/watched/secret", DATA, -1);
    create("/watched/secret/readable", anyone(Perms.READ));
    owner.delete("/watched/secret/readable", -1);
    owner.delete("/watched/secret", -1);
    owner.delete("/watched", -1);

    assertThat(upTo("NodeDeleted /watched", toOwner))
        .containsExactly(
            "NodeCreated /watched/secret",
            "NodeDataChanged /watched/secret",
            "NodeCreated /watched/secret/readable",
            "NodeDeleted /watched/secret/readable",
            "NodeDeleted /watched/secret");
    assertThat(upTo("NodeDeleted /watched", toGuest))
        .containsExactly(
            "NodeCreated /watched/secret/readable", "NodeDeleted /watched/secret/readable");
  }

  private static BlockingQueue<String> watch(ZooKeeper client, String path) throws Exception {
    BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    client.addWatch(
        path, event -> seen.add(event.getType() + " " + event.getPath()), PERSISTENT_RECURSIVE);
    return seen;
  }

  /** Events come in order, so one that has not come before the last will not come. */
  private static List<String> upTo(String last, BlockingQueue<String> seen) throws Exception {
    List<String> before = new ArrayList<>();
    for (String event = seen.take(); !event.equals(last); event = seen.take()) {
      before.add(event);
    }
    return before;
  }
}
