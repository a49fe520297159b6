package dev.troupe.company;

import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chains on real processes, through their memcached ports. */
@Tag("soak")
@Tag("craq")
@Tag("processes")
class CraqSoak {
  private static final Duration LIMIT = dilated(Duration.ofMinutes(2));
  private static final int HEAP_MIB = 256;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Set<Long> counts = ConcurrentHashMap.newKeySet();
  private final AtomicLong longestWait = new AtomicLong();
  private final Counter[] counters = new Counter[5];
  private TestCluster cluster;

  /** A node's client. It stops before its node does, so that every increment has an answer. */
  private final class Counter {
    private final AtomicBoolean stopping = new AtomicBoolean();
    private final Future<?> work;

    Counter(int node) throws IOException {
      MemcachedClient client = new MemcachedClient(cluster, node);
      work =
          threads.submit(
              () -> {
                try (client) {
                  while (!stopping.get()) {
                    long began = System.nanoTime();
                    long count = Long.parseLong(client.ask("incr visits 1"));
                    longestWait.accumulateAndGet(System.nanoTime() - began, Math::max);
                    assertThat(counts.add(count)).as("%s comes once", count).isTrue();
                  }
                }
                return null;
              });
    }

    void stop() throws Exception {
      stopping.set(true);
      work.get();
    }
  }

  @BeforeEach
  void prepare(@TempDir Path data) throws IOException {
    Files.writeString(
        data.resolve("troupe.conf"),
        "troupe.node.roles = [store, gfs]\ntroupe.craq.call-timeout = 60s");
    cluster = new TestCluster(data, 3, 1);
  }

  @AfterEach
  void end() {
    threads.shutdownNow();
    cluster.close();
  }

  @Test
  void aCounterIsExactThroughKillsAFreezeAndAFourthNode() throws Exception {
    cluster.up("--with", "craq").expect(0);
    try (MemcachedClient client = new MemcachedClient(cluster, 1)) {
      assertThat(client.set("visits", "0")).isEqualTo("STORED");
    }
    for (int node = 1; node <= 3; node++) {
      counters[node] = new Counter(node);
    }
    for (String position : List.of("head", "middle", "tail")) {
      int node = nodeAt(position);
      counters[node].stop();
      String manager = cluster.node(node).at("/services/craq/manager").asText();
      longestWait.set(0);
      cluster.kill(node);
      awaitCounts();
      System.out.printf(
          "%s n%d killed, manager on %s: pause of %d ms%n",
          position, node, manager, longestWait.get() / 1_000_000);
      cluster.up().expect(0);
      counters[node] = new Counter(node);
    }
    freezeAndRead(nodeAt("tail"));

    longestWait.set(0);
    cluster.up("--workers", "1").expect(0);
    JsonNode grown = awaitSettled(now -> now.at("/nodes/3/chains").asInt() > 0);
    assertThat(grown.at("/nodes/3/chains").asInt()).as("of 64 chains").isBetween(36, 60);
    counters[4] = new Counter(4);
    awaitCounts();
    counters[4].stop();
    cluster.run("members", "remove", "w1").expect(0);
    awaitSettled(now -> !now.path("chains").findValuesAsText("node").contains("w1"));
    awaitCounts();
    System.out.printf("w1 came and went: pause of %d ms%n", longestWait.get() / 1_000_000);
    for (int node = 1; node <= 3; node++) {
      counters[node].stop();
    }
    for (int node = 1; node <= 3; node++) {
      try (MemcachedClient client = new MemcachedClient(cluster, node)) {
        assertThat(client.get("visits")).isEqualTo("" + counts.size());
      }
    }
    System.out.println(counts.size() + " increments; " + grown.path("nodes"));
  }

  /** The read waits in the socket, and is the first thing that the tail does on waking. */
  private void freezeAndRead(int tail) throws Exception {
    counters[tail].stop();
    long pid = cluster.pid(tail);
    try (MemcachedClient client = new MemcachedClient(cluster, tail)) {
      TestCluster.signal("STOP", pid);
      awaitCounts();
      long answered = counts.size();
      client.send("get visits");
      TestCluster.signal("CONT", pid);
      assertThat(Long.parseLong(client.value())).isGreaterThanOrEqualTo(answered);
    }
    awaitSettled(now -> true);
    counters[tail] = new Counter(tail);
  }

  @Test
  void dataOfFourTimesTheHeapOutlastsARestart() throws IOException {
    String options =
        "--java-options=" + TestCluster.javaOptions() + " -Xms64m -Xmx" + HEAP_MIB + "m";
    cluster.run("up", "--detach", "--with", "craq", options).expect(0);
    awaitSettled(now -> true);
    int items = 4 * HEAP_MIB;
    long began = System.nanoTime();
    try (MemcachedClient client = new MemcachedClient(cluster, 1)) {
      for (int item = 0; item < items; item++) {
        assertThat(client.set("page" + item, mebibyte(item))).isEqualTo("STORED");
      }
      System.out.printf("%d MiB written in %d s%n", items, secondsSince(began));
      cluster.kill(3);
      assertThat(client.set("page2", mebibyte(-2))).isEqualTo("STORED");
    }
    cluster.run("up", "--detach").expect(0);
    began = System.nanoTime();
    awaitSettled(now -> true);
    System.out.printf("n3 is back in all chains after %d s%n", secondsSince(began));
    for (int node = 1; node <= 3; node++) {
      try (MemcachedClient client = new MemcachedClient(cluster, node)) {
        for (int item = node - 1; item < items; item += 3) {
          String due = mebibyte(item == 2 ? -2 : item);
          assertThat(client.get("page" + item).equals(due)).as("%s", item).isTrue();
        }
      }
    }
  }

  private static long secondsSince(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos).toSeconds();
  }

  private static String mebibyte(int seed) {
    byte[] bytes = new byte[3 << 18];
    new Random(seed).nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  /** In the counter's chain, the only one with an item. */
  private int nodeAt(String position) {
    for (JsonNode chain :
        awaitSettled(now -> now.toString().contains("\"items\":1")).get("chains")) {
      for (JsonNode member : chain.path("members")) {
        if (chain.path("items").asInt() == 1 && member.path("state").asText().equals(position)) {
          return Integer.parseInt(member.path("node").asText().substring(1));
        }
      }
    }
    throw new AssertionError("no " + position);
  }

  private JsonNode awaitSettled(Predicate<JsonNode> wanted) {
    JsonNode[] now = new JsonNode[1];
    Await.until(
        "the condition holds",
        LIMIT,
        () -> {
          now[0] = TestCluster.json(cluster.execute("chains", "--json"));
          return now[0].path("settled").asBoolean()
              && now[0].at("/chains/0/members").size() == 3
              && wanted.test(now[0]);
        });
    return now[0];
  }

  private void awaitCounts() {
    int target = counts.size() + 100;
    Await.until("the condition holds", LIMIT, () -> counts.size() >= target);
  }
}
