package dev.troupe.company.wholenode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import org.apache.zookeeper.ZooKeeper;

/** Creates znodes with Apache's client. */
final class ZooKeeperWorkload implements Filler {
  private final Nodes nodes;
  private ZooKeeper client;

  ZooKeeperWorkload(Nodes nodes) {
    this.nodes = nodes;
  }

  @Override
  public String name() {
    return "zookeeper";
  }

  private synchronized ZooKeeper client() throws IOException {
    if (client == null || !client.getState().isAlive()) {
      client = new ZooKeeper(String.join(",", nodes.addresses("zookeeper")), 40_000, event -> {});
    }
    return client;
  }

  @Override
  public void write(int number) throws Exception {
    client()
        .create(
            "/text" + number, Workload.text(number).getBytes(UTF_8), OPEN_ACL_UNSAFE, PERSISTENT);
  }

  @Override
  public void check(List<Integer> acknowledged) throws Exception {
    for (int number : acknowledged) {
      assertThat(new String(client().getData("/text" + number, false, null), UTF_8))
          .as("znode %s", number)
          .isEqualTo(Workload.text(number));
    }
  }

  @Override
  public OptionalInt startsAt() {
    return NEAR_LOG_LIMIT;
  }

  @Override
  public void fill(int piece) throws Exception {
    client().create("/fill" + piece, Filler.noise(piece, 256 << 10), OPEN_ACL_UNSAFE, PERSISTENT);
  }

  @Override
  public String refusal() {
    return "QuotaExceeded";
  }

  @Override
  public void free(int pieces) throws Exception {
    for (String name : client().getChildren("/", false)) {
      if (name.startsWith("fill")) {
        client().delete("/" + name, -1);
      }
    }
  }

  @Override
  public synchronized void disconnect() throws InterruptedException {
    if (client != null) {
      client.close();
      client = null;
    }
  }
}
