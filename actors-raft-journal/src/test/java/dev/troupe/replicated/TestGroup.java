package dev.troupe.replicated;

import static dev.troupe.testing.Await.await;
import static dev.troupe.testing.TimeFactor.dilated;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.journal.TroupeJournal;
import dev.troupe.testkit.process.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorSystem;

/** ActorSystems in this JVM, with real sockets and disks. Nodes beyond the members are clients. */
final class TestGroup implements AutoCloseable {
  static final Duration WAIT = dilated(Duration.ofSeconds(60));

  private static final String SETTINGS =
      """
      include "troupe-replicated"
      pekko {
        actor { provider = remote, allow-java-serialization = on, warn-about-java-serializer-usage = off }
        remote.warn-about-direct-use = off
        remote.artery { canonical.hostname = "127.0.0.1", advanced.shutdown-flush-timeout = 10 ms }
        remote.artery.advanced.outbound-restart-backoff = 100 ms
        test.single-expect-default = 60 s
      }
      troupe.journal { segment-bytes = 8 MiB, reserve-bytes = 0 }
      troupe.raft.membership.founding-wait = forever
      """;

  private final Path dir;
  private final int members;
  private final String settings;
  private final List<Integer> ports = FreePorts.find(5);
  private final Map<Integer, ActorSystem> nodes = new ConcurrentHashMap<>();

  TestGroup(Path dir, int members, String settings) {
    this.dir = dir;
    this.members = members;
    this.settings = settings;
  }

  TestGroup startMembers() {
    IntStream.range(0, members).forEach(this::node);
    return this;
  }

  String hostAndPort(int node) {
    return "127.0.0.1:" + ports.get(node);
  }

  Config config(int node, String more) {
    Map<String, Object> own = new HashMap<>();
    own.put("troupe.journal.dir", folder(node).toString());
    own.put("pekko.remote.artery.canonical.port", ports.get(node));
    IntStream.range(0, members)
        .forEach(i -> own.put("troupe.replicated.members.n" + i, "pekko://app@" + hostAndPort(i)));
    return ConfigFactory.load(
        ConfigFactory.parseString(SETTINGS + settings + "\n" + more)
            .withFallback(ConfigFactory.parseMap(own)));
  }

  Path folder(int node) {
    return dir.resolve("n" + node);
  }

  /** Starts it if it does not run. */
  ActorSystem node(int node) {
    return nodes.computeIfAbsent(node, down -> ActorSystem.create("app", config(node, "")));
  }

  /** The log loses what is not on disk, and the state all since its last checkpoint. */
  void kill(int node) {
    ActorSystem system = nodes.remove(node);
    if (node < members) {
      TroupeJournal.get(system).abandon();
    }
    system.terminate();
    await(system.getWhenTerminated());
  }

  int leader() {
    CompletableFuture<Integer> found = new CompletableFuture<>();
    nodes.forEach(
        (node, system) ->
            ReplicatedGroup.get(system)
                .subscribe(
                    now -> {
                      if (now.term() > 0) {
                        found.complete(node);
                      }
                    }));
    return await(found);
  }

  @Override
  public void close() {
    nodes.values().forEach(ActorSystem::terminate);
    nodes.values().forEach(system -> await(system.getWhenTerminated()));
  }
}
