package dev.troupe.cluster.testkit;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.testkit.real.RealCluster;
import dev.troupe.testkit.real.RealNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;

/** The nodes of one run of a {@link TroupeCluster}, and the cuts between them. */
final class RunningNodes {
  /** A relay takes three threads for each connection. */
  private static final int MAX_RELAYED = 7;

  private static final Duration CHECK_AGAIN = Duration.ofMillis(20);
  private static final Duration PORTS_LIMIT = Duration.ofSeconds(10);

  private record Cut(String from, String to) {}

  @FunctionalInterface
  private interface Wait {
    void run() throws TimeoutException;
  }

  private final List<String> voters;
  private final List<String> names;
  private final List<Consumer<ActorSystem<?>>> systems;
  private final Duration limit;
  private final boolean relayed;
  private final Path folder;
  private final RealCluster cluster;
  private final NodeConfigs configs;
  private final Map<String, List<Consumer<ActorSystem<?>>>> versions = new HashMap<>();
  private final Map<String, AppVersion> classes = new HashMap<>();
  private final Map<String, Object> applications = new HashMap<>();
  private final Set<Cut> cuts = new HashSet<>();

  RunningNodes(
      List<String> voters,
      List<String> names,
      List<Consumer<ActorSystem<?>>> systems,
      Config config,
      Function<String, Config> configOfNode) {
    this.voters = voters;
    this.names = names;
    this.systems = List.copyOf(systems);
    Config application = ConfigFactory.load();
    Config kit = application.getConfig("troupe.testkit.cluster");
    limit =
        Duration.ofMillis(
            Math.round(kit.getDuration("limit").toMillis() * kit.getDouble("time-factor")));
    boolean many = names.size() > MAX_RELAYED;
    relayed = !many;
    folder = temporaryFolder();
    RealCluster.Builder builder =
        RealCluster.of(folder, names.toArray(String[]::new))
            .config(
                config
                    .withFallback(many ? kit.getConfig("many-nodes") : ConfigFactory.empty())
                    .withFallback(kit.getConfig("node"))
                    .withFallback(includeUnlessIn(application)))
            .configOfNode(
                node -> configOfNode.apply(node.nodeName()).withFallback(own(node.nodeName())));
    cluster = (relayed ? builder.relayed() : builder).prepare();
    configs = new NodeConfigs(cluster, voters, kit.getStringList("ports"));
  }

  /** In front of an application that has the include, it would undo that one's later lines. */
  private static Config includeUnlessIn(Config application) {
    return application.getString("troupe.masters.journal-plugin").isEmpty()
        ? ConfigFactory.parseResources("troupe-cluster.conf")
        : ConfigFactory.empty();
  }

  private Config own(String name) {
    return configs.of(name);
  }

  private static Path temporaryFolder() {
    try {
      return Files.createTempDirectory("troupe-cluster-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  RealCluster real() {
    return cluster;
  }

  RealCluster relayed() {
    if (!relayed) {
      throw new IllegalStateException(
          "slow and lossy links need at most %s nodes".formatted(MAX_RELAYED));
    }
    return cluster;
  }

  void startAll() {
    names.forEach(this::start);
    awaitMeeting();
  }

  private void start(String name) {
    Optional<AppVersion> version = Optional.ofNullable(classes.get(name));
    version.ifPresent(it -> cluster.node(name).useClasses(it.newLoader()));
    if (cuts.isEmpty()) {
      cluster.startThroughOneMember(name);
    } else {
      cluster.start(name);
    }
    applyCuts(name);
    versions.getOrDefault(name, systems).forEach(it -> it.accept(cluster.node(name).system()));
    version.ifPresent(it -> applications.put(name, it.start(cluster.node(name).system())));
  }

  void deploy(String name, AppVersion version) {
    classes.put(name, version);
  }

  Object application(String name) {
    if (!cluster.node(name).isUp() || !applications.containsKey(name)) {
      throw new IllegalStateException("node " + name + " runs no AppVersion");
    }
    return applications.get(name);
  }

  void deploy(String name, Consumer<ActorSystem<?>> version) {
    versions.put(name, List.of(version));
  }

  private void awaitMeeting() {
    within(() -> cluster.awaitAllUp(limit));
  }

  void stop(String name) {
    // Pekko lets nobody leave while a member is unreachable.
    downThoseThatEnded();
    within(cluster.node(name)::stop);
  }

  /** Its actors stop in order, so what they and Artery still send must not arrive. */
  void crash(String name) {
    if (cluster.node(name).isUp()) {
      others(name).forEach(other -> cluster.cutOneWay(name, other));
      within(cluster.node(name)::crash);
      awaitPorts(name);
    }
  }

  /**
   * A killed process has no sockets, but Netty's threads release theirs a moment after the
   * ActorSystem has ended. A port that stays taken is left for the next start to report.
   */
  private void awaitPorts(String name) {
    long start = System.nanoTime();
    for (int port : configs.ports(name)) {
      while (!isFree(port) && System.nanoTime() - start < PORTS_LIMIT.toNanos()) {
        LockSupport.parkNanos(CHECK_AGAIN.toNanos());
      }
    }
  }

  private static boolean isFree(int port) {
    try (Socket probe = new Socket()) {
      probe.setReuseAddress(true);
      probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return true;
    } catch (IOException taken) {
      return false;
    }
  }

  void restart(String name) {
    crash(name);
    downThoseThatEnded();
    start(name);
    if (cuts.isEmpty()) {
      awaitMeeting();
    }
  }

  private void downThoseThatEnded() {
    List<RealNode> ended = cluster.nodes().stream().filter(node -> !node.isUp()).toList();
    for (RealNode node : up().toList()) {
      // The typed API passes a Down on later, when it may hit the next incarnation at that address.
      Cluster view = Cluster.get(node.system());
      for (var member : view.state().getMembers()) {
        if (ended.stream().anyMatch(gone -> gone.address().equals(member.address()))) {
          view.down(member.address());
        }
      }
    }
  }

  void cut(String from, String to) {
    cuts.add(new Cut(cluster.node(from).name(), cluster.node(to).name()));
    applyCuts(from);
  }

  private void applyCuts(String from) {
    if (cluster.node(from).isUp()) {
      cuts.stream()
          .filter(cut -> cut.from().equals(from))
          .forEach(cut -> cluster.cutOneWay(from, cut.to()));
    }
  }

  void heal() {
    cuts.clear();
    cluster.heal();
  }

  String mastersNode() {
    return await(
        "no voter has the masters", () -> voters.stream().filter(this::isFollowed).findFirst());
  }

  private boolean isFollowed(String leader) {
    List<String> following =
        voters.stream()
            .filter(name -> cluster.node(name).isUp())
            .filter(name -> !cuts.contains(new Cut(name, leader)))
            .filter(name -> !cuts.contains(new Cut(leader, name)))
            .filter(name -> mastersSeenBy(name).equals(Optional.of(leader)))
            .toList();
    return following.contains(leader) && following.size() > voters.size() / 2;
  }

  private Optional<String> mastersSeenBy(String name) {
    return ClusterNode.get(cluster.node(name).system()).masters().node("");
  }

  private <T> T await(String failure, Supplier<Optional<T>> check) {
    long start = System.nanoTime();
    for (Optional<T> found = check.get(); ; found = check.get()) {
      if (found.isPresent()) {
        return found.get();
      }
      if (System.nanoTime() - start > limit.toNanos() || Thread.currentThread().isInterrupted()) {
        throw new AssertionError(failure + " after " + limit.toSeconds() + " s");
      }
      LockSupport.parkNanos(CHECK_AGAIN.toNanos());
    }
  }

  private Stream<RealNode> up() {
    return cluster.nodes().stream().filter(RealNode::isUp);
  }

  private Stream<String> others(String name) {
    return names.stream().filter(other -> !other.equals(name));
  }

  private static void within(Wait wait) {
    try {
      wait.run();
    } catch (TimeoutException e) {
      throw new AssertionError(e.getMessage(), e);
    }
  }

  void close() {
    List<String> ending = up().map(RealNode::name).toList();
    within(cluster::close);
    ending.forEach(this::awaitPorts);
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
