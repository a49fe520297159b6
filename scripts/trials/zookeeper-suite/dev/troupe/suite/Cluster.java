package dev.troupe.suite;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Three node processes of {@code troupe up}, which serve one test after the other. */
final class Cluster {
  /** What a test has set for ZooKeeper's server, in milliseconds. */
  record Settings(int minSessionTimeout, int maxSessionTimeout, int containerInterval) {}

  static final int NODES = 3;

  /** The super users are those that the two projects' tests log in as. */
  private static final String CONFIG =
      """
      troupe.node.roles = [zookeeper]
      troupe.zookeeper {
        min-session-timeout = %d ms
        max-session-timeout = %d ms
        containers.empty-for = %d ms
        auth.super-users = [
          "curator-test:zghsj3JfJqK7DbWf0RQ1BgbJH9w=", "super:D/InIHSb7yEEbrWz8b9l71RjZJU="]
      }
      """;

  private static final byte[] SUPER = "super:test".getBytes(StandardCharsets.UTF_8);
  private static final Pattern PORT = Pattern.compile("\"zookeeper\"\\s*:\\s*(\\d+)");
  private static final int SWEEPS = 20;

  final Settings settings;
  final int basePort;
  private final Path data;
  private final List<Integer> ports;

  Cluster(Settings settings, int basePort, Path data) throws IOException, InterruptedException {
    this.settings = settings;
    this.basePort = basePort;
    this.data = Files.createDirectories(data);
    Files.writeString(
        data.resolve("troupe.conf"),
        CONFIG.formatted(
            settings.minSessionTimeout(),
            settings.maxSessionTimeout(),
            settings.containerInterval()));
    troupe(
        "up",
        "--detach",
        "--base-port=" + basePort,
        "--java-options=-Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1");
    String status = troupe("status", "--json");
    ports = PORT.matcher(status).results().map(port -> Integer.valueOf(port.group(1))).toList();
    if (ports.size() != NODES) {
      throw new IOException("status does not show three ports of ZooKeeper: " + status);
    }
    ports.forEach(Fence::allow);
  }

  int port(int node) {
    return ports.get(node);
  }

  /** Deletes what a test has left. The zxid and the root's counters go on. */
  void empty() throws IOException, InterruptedException, KeeperException {
    try (ZooKeeper client = new ZooKeeper("127.0.0.1:" + port(0), 60_000, event -> {})) {
      client.addAuthInfo("digest", SUPER);
      client.setACL("/", ZooDefs.Ids.OPEN_ACL_UNSAFE, -1);
      client.setACL(ZooDefs.CONFIG_NODE, ZooDefs.Ids.READ_ACL_UNSAFE, -1);
      // Curator reconnects to the servers that the second names, and one test writes its own there.
      for (String kept : List.of("/", ZooDefs.CONFIG_NODE)) {
        if (client.exists(kept, false).getDataLength() > 0) {
          client.setData(kept, new byte[0], -1);
        }
      }
      // Ephemerals and containers go by themselves meanwhile, which fails a batch of deletes.
      for (int sweeps = 0; sweep(client, "/") | sweep(client, "/zookeeper/quota/"); sweeps++) {
        if (sweeps == SWEEPS) {
          throw new IOException("the tree in " + data + " does not get empty");
        }
      }
    }
  }

  /** Returns whether there was something below the parent. */
  private static boolean sweep(ZooKeeper client, String parent)
      throws InterruptedException, KeeperException {
    List<String> children = client.getChildren(parent.replaceFirst("(.)/$", "$1"), false);
    children.remove("zookeeper");
    for (String child : children) {
      try {
        ZKUtil.deleteRecursive(client, parent + child, 1000);
      } catch (KeeperException.NoNodeException goneByItself) {
        continue;
      }
    }
    return !children.isEmpty();
  }

  void stop() throws IOException, InterruptedException {
    troupe("down");
  }

  private String troupe(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(System.getProperty("troupe")));
    command.addAll(List.of(arguments));
    command.add("--data=" + data);
    Path said = data.resolveSibling(data.getFileName() + ".out");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(said.toFile()).start();
    if (process.waitFor() != 0) {
      throw new IOException(command + " has failed: " + Files.readString(said));
    }
    return Files.readString(said);
  }
}
