package dev.troupe.shards;

import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.voters.Voters;
import dev.troupe.testing.Await;
import dev.troupe.testkit.process.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import redis.clients.jedis.Jedis;

/** The members of an application's Pekko cluster, which find each other by their seed nodes. */
final class Application implements AutoCloseable {
  static final Duration LIMIT = dilated(Duration.ofSeconds(90));

  private static final String OWN =
      """
      troupe.journal.reserve-bytes = 4 MiB
      pekko.actor.provider = cluster
      pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %s }
      pekko.cluster {
        seed-nodes = [%s]
        jmx.enabled = off
        gossip-interval = 100ms
        leader-actions-interval = 100ms
        periodic-tasks-initial-delay = 100ms
        failure-detector.acceptable-heartbeat-pause = 60s
      }
      pekko.coordinated-shutdown.default-phase-timeout = 60s
      """;
  private static final String TROUPE =
      """
      include "troupe-cluster"
      troupe.cluster.data = %s
      troupe.disk.kept-free = 16 MiB
      troupe.redis { port = 0, request-timeout = 60s }
      troupe.raft.client.request-timeout = 60s
      troupe.shards.transfer-pause = 1ms
      """;

  private final Path folder;
  private final List<Integer> ports = FreePorts.find(4);
  private final Map<Character, ActorSystem<?>> running = new TreeMap<>();

  Application(Path folder) {
    this.folder = folder;
  }

  String name(char member) {
    return "127.0.0.1-" + port(member);
  }

  int port(char member) {
    return ports.get(member - 'A');
  }

  ActorSystem<?> system(char member) {
    return running.get(member);
  }

  Voters voters(char member) {
    return ClusterNode.get(system(member)).voters();
  }

  void startPlain(char member, String seeds) {
    launch(member, seeds, "");
    awaitUp(member);
  }

  /** Starts or restarts a member with the store. */
  void start(char member, String seeds, String... settings) {
    startIdle(member, seeds, settings);
    StoreNode.get(system(member));
    awaitUp(member);
  }

  /** Starts only the ActorSystem, with Troupe's settings. */
  void startIdle(char member, String seeds, String... settings) {
    launch(
        member,
        seeds,
        String.join("\n", settings)
            + "\n"
            + TROUPE.formatted(ConfigUtil.quoteString(folder.resolve(name(member)).toString())));
  }

  private void awaitUp(char member) {
    ActorSystem<?> system = system(member);
    Await.asserted(
        LIMIT,
        () -> assertThat(Cluster.get(system).selfMember().status()).isEqualTo(MemberStatus.up()));
  }

  private void launch(char member, String seeds, String troupe) {
    stop(member);
    String addresses =
        seeds
            .chars()
            .mapToObj(seed -> "\"pekko://shop@127.0.0.1:" + port((char) seed) + "\"")
            .collect(Collectors.joining(","));
    Config config = ConfigFactory.parseString(troupe + OWN.formatted(port(member), addresses));
    ActorSystem<?> system =
        ActorSystem.create(Behaviors.empty(), "shop", ConfigFactory.load(config));
    running.put(member, system);
  }

  <T> T redis(char member, Function<Jedis, T> command) {
    int port = StoreNode.get(system(member)).whenReady(LIMIT).toCompletableFuture().join().port();
    try (Jedis client = new Jedis("127.0.0.1", port, (int) LIMIT.toMillis())) {
      return command.apply(client);
    }
  }

  void stop(char member) {
    ActorSystem<?> system = running.remove(member);
    if (system != null) {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }

  @Override
  public void close() {
    List.copyOf(running.keySet()).forEach(this::stop);
  }
}
