package dev.troupe.company.lease;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;

import com.typesafe.config.ConfigUtil;
import dev.troupe.company.QuickStart;
import dev.troupe.testkit.process.JavaProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The processes of the three {@link LeaseNode}s. The third process of node 2 is called n2.3. */
final class Nodes implements AutoCloseable {
  static final Path LOGS = Path.of("target", "soak", "lease").toAbsolutePath();

  private record Started(int node, JavaProcess jvm) {}

  private final Map<String, Started> processes = new HashMap<>();
  private final Path folder;
  private final Network network;
  private final int serverPort;

  Nodes(Path folder, Network network, int serverPort) {
    this.folder = folder;
    this.network = network;
    this.serverPort = serverPort;
  }

  int nodeOf(String process) {
    return processes.get(process).node();
  }

  JavaProcess jvm(String process) {
    return processes.get(process).jvm();
  }

  Set<String> alive() {
    return processes.keySet().stream()
        .filter(process -> jvm(process).isAlive())
        .collect(toCollection(TreeSet::new));
  }

  /** They join the survivors. The first node founds a cluster only if there are none. */
  void startMissing() throws IOException {
    List<Integer> survivors = alive().stream().map(this::nodeOf).toList();
    for (int node : Network.NODES) {
      if (!survivors.contains(node)) {
        start(node, survivors.isEmpty() ? 1 : survivors.get(0));
      }
    }
  }

  private void start(int node, int seed) throws IOException {
    long earlier = processes.values().stream().filter(started -> started.node() == node).count();
    String name = "n" + node + "." + (earlier + 1);
    Path config = Files.writeString(folder.resolve(name + ".conf"), config(node, name, seed));
    Path hosts = Files.writeString(folder.resolve(name + ".hosts"), Network.hostsFile(node));
    Path tests = Path.of("target", "test-classes").toAbsolutePath();
    JavaProcess jvm =
        JavaProcess.of(LeaseNode.class)
            .classPath(QuickStart.classPath() + File.pathSeparator + tests)
            .jvmArgs("-XX:SharedArchiveFile=" + QuickStart.archive(), QuickStart.nativeLibrary())
            .jvmArgs("-Xmx256m", "-Djdk.net.hosts.file=" + hosts)
            .args(config.toString())
            .in(LOGS, name)
            .start();
    processes.put(name, new Started(node, jvm));
  }

  private String config(int node, String name, int seed) {
    return """
        include required(classpath("lease-node.conf"))
        test { process = "%s", port = %s }
        pekko.remote.artery.canonical { hostname = "%s", port = %s }
        pekko.cluster { roles = [${test.process}], seed-nodes = ["pekko://%s@%s"] }
        troupe.raft.lane { enabled = on, port = %s }
        troupe.replicated.members { %s }
        troupe.journal.dir = %s
        """
        .formatted(
            name,
            serverPort,
            Network.host(node),
            network.arteryPort(node),
            LeaseNode.SYSTEM,
            address(seed),
            network.lanePort(node),
            Network.NODES.stream()
                .map(member -> "n%s = \"%s\"".formatted(member, address(member)))
                .collect(joining(", ")),
            ConfigUtil.quoteString(folder.resolve("n" + node).toString()));
  }

  private String address(int node) {
    return Network.host(node) + ":" + network.arteryPort(node);
  }

  @Override
  public void close() {
    processes.values().forEach(started -> started.jvm().close());
  }
}
