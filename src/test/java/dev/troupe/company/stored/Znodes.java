package dev.troupe.company.stored;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

/** ZooKeeper's znodes, with their versions, sequence numbers and ACLs. */
final class Znodes implements Subject {
  private static final int SESSION_MILLIS = 40_000;
  private static final List<ACL> OPEN = forAll(ZooDefs.Perms.ALL);
  private static final List<ACL> READ_ONLY = forAll(ZooDefs.Perms.READ);

  @Override
  public int firstFormat() {
    return 2;
  }

  @Override
  public boolean isInBackups(int format) {
    return true;
  }

  @Override
  public void write(Node node, String round) throws Exception {
    String top = "/" + round;
    ZooKeeper zk = connect(node);
    try {
      zk.create(top, round.repeat(5_000).getBytes(UTF_8), OPEN, CreateMode.PERSISTENT);
      zk.create(top + "/n-", "first".getBytes(UTF_8), OPEN, CreateMode.PERSISTENT_SEQUENTIAL);
      zk.create(top + "/n-", null, OPEN, CreateMode.PERSISTENT_SEQUENTIAL);
      zk.create(top + "/read-only", round.getBytes(UTF_8), READ_ONLY, CreateMode.PERSISTENT);
      zk.setData(top + "/n-0000000000", "second".getBytes(UTF_8), 0);
      zk.delete(top + "/n-0000000001", 0);
    } finally {
      zk.close();
    }
  }

  @Override
  public void check(Node node, String round) throws Exception {
    String top = "/" + round;
    Stat stat = new Stat();
    ZooKeeper zk = connect(node);
    try {
      assertThat(zk.getData(top, false, null)).asString(UTF_8).isEqualTo(round.repeat(5_000));
      assertThat(zk.getChildren(top, false)).containsExactlyInAnyOrder("n-0000000000", "read-only");
      assertThat(zk.getData(top + "/n-0000000000", false, stat))
          .asString(UTF_8)
          .isEqualTo("second");
      assertThat(stat.getVersion()).isEqualTo(1);
      assertThat(zk.getData(top + "/read-only", false, null)).asString(UTF_8).isEqualTo(round);
      assertThat(zk.getACL(top + "/read-only", stat)).isEqualTo(READ_ONLY);
    } finally {
      zk.close();
    }
  }

  /** The client looks for null in the list, which {@code List.of} refuses. */
  private static List<ACL> forAll(int permissions) {
    return Arrays.asList(new ACL(permissions, new Id("world", "anyone")));
  }

  private static ZooKeeper connect(Node node) throws IOException {
    String server = "127.0.0.1:" + node.port("zookeeper");
    ZooKeeper zk = new ZooKeeper(server, SESSION_MILLIS, event -> {});
    node.secret().ifPresent(it -> zk.addAuthInfo("digest", (EARLY + ":" + it).getBytes(UTF_8)));
    return zk;
  }
}
