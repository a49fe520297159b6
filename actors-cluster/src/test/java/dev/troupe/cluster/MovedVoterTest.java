package dev.troupe.cluster;

import static dev.troupe.testing.Await.await;
import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import dev.troupe.raft.Raft;
import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftEffect;
import dev.troupe.raft.typed.RaftRequest;
import dev.troupe.testing.Await;
import dev.troupe.testkit.process.FreePorts;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Moves real voters, whose settings keep their first addresses. Ports go by their index. */
@Tag("slow")
@Timeout(300)
class MovedVoterTest {
  private static final Duration LIMIT = dilated(Duration.ofSeconds(60));
  private static final String SETTINGS =
      """
      include "troupe-cluster"
      troupe.cluster.data = %s
      troupe.cluster.voters { %s }
      troupe.journal { segment-bytes = 8 MiB, reserve-bytes = 0 }
      troupe.raft.client.request-timeout = 60s
      pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }
      pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %s }
      pekko.remote.artery.advanced.outbound-restart-backoff = 100ms
      pekko.cluster {
        seed-nodes = ["%s"]
        jmx.enabled = off
        gossip-interval = 100ms
        leader-actions-interval = 100ms
        periodic-tasks-initial-delay = 100ms
        seed-node-timeout = 500ms
        failure-detector.acceptable-heartbeat-pause = 60s
      }
      """;

  record Count() implements RaftRequest<Integer>, Serializable {}

  private static final RaftBehavior<Integer> COUNTER =
      RaftBehavior.of("counter", 0)
          .onCommand(Count.class, (count, command) -> RaftEffect.of(count + 1, count + 1));

  private final List<Integer> ports = FreePorts.find(6);
  private final List<ActorSystem<?>> started = new ArrayList<>();

  @TempDir Path data;

  private String address(int port) {
    return "pekko://shop@127.0.0.1:" + ports.get(port);
  }

  private ActorSystem<?> start(String folder, int voters, int port, int seed) {
    String named =
        IntStream.range(0, voters)
            .mapToObj(i -> "n" + i + " = \"" + address(i) + "\"")
            .collect(Collectors.joining(","));
    String path = ConfigUtil.quoteString(data.resolve(folder).toString());
    String settings = SETTINGS.formatted(path, named, ports.get(port), address(seed));
    ActorSystem<?> system =
        ActorSystem.create(
            Behaviors.empty(), "shop", ConfigFactory.load(ConfigFactory.parseString(settings)));
    started.add(system);
    ClusterRaft.get(system).init(COUNTER);
    return system;
  }

  private static CompletionStage<Integer> count(ActorSystem<?> system) {
    return ClusterRaft.get(system).init(COUNTER).ask(new Count(), LIMIT);
  }

  @AfterEach
  void stopAll() {
    started.forEach(ActorSystem::terminate);
    started.forEach(system -> await(system.getWhenTerminated()));
  }

  @Test
  void allVotersMoveAtOnceAndOneToTheAddressOfAnother() {
    IntStream.range(0, 3).forEach(i -> start("n" + i, 3, i, 0));
    for (int i = 0; i < 3; i++) {
      assertThat(await(count(started.get(i)))).isEqualTo(i + 1);
    }
    Await.asserted(
        LIMIT,
        () ->
            assertThat(started)
                .allMatch(it -> identity(ClusterNode.get(it).name()).contains("counter")));
    stopAll();

    List<ActorSystem<?>> moved =
        List.of(start("n0", 3, 1, 1), start("n1", 3, 3, 1), start("n2", 3, 4, 1));
    for (int i = 0; i < 3; i++) {
      assertThat(await(count(moved.get(i)))).isEqualTo(i + 4);
    }
    Await.asserted(
        LIMIT,
        () ->
            assertThat(
                    await(Raft.get(moved.get(0)).status(LIMIT))
                        .get(0)
                        .configuration()
                        .voters()
                        .values())
                .containsExactly(address(1), address(3), address(4)));
  }

  @Test
  void aCopyOfTheOnlyVoterAnswersNothingAndStops() throws IOException {
    assertThat(await(count(start("n0", 1, 0, 0)))).isEqualTo(1);
    stopAll();
    try (Stream<Path> files = Files.walk(data.resolve("n0"))) {
      for (Path file : files.toList()) {
        Files.copy(file, data.resolve("copy").resolve(data.resolve("n0").relativize(file)));
      }
    }
    ActorSystem<?> voter = start("n0", 1, 0, 0);
    assertThat(await(count(voter))).isEqualTo(2);

    ActorSystem<?> copy = start("copy", 1, 1, 0);
    CompletionStage<Integer> atCopy = count(copy);
    await(copy.getWhenTerminated());
    assertThat(atCopy.toCompletableFuture()).isNotCompleted();
    assertThat(await(count(voter))).isEqualTo(3);
    assertThat(identity("n0")).contains("\"generations\":{\"n0\":1}");
  }

  private String identity(String folder) {
    return ConfigFactory.parseFile(data.resolve(folder + "/node/identity.json").toFile())
        .root()
        .render(ConfigRenderOptions.concise());
  }
}
