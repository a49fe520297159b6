package dev.troupe.cluster.testkit;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.Directory;
import dev.troupe.net.Address;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
@Timeout(180)
@Tag("cluster")
class TroupeClusterTest {
  @RegisterExtension
  final TroupeCluster cluster = TroupeCluster.ofVoters(3).workers(1).with(Counting::get);

  private Counting on(String node) {
    return cluster.on(node, Counting::get);
  }

  @Test
  void theMastersKeepTheirStateThroughEveryFault() throws InterruptedException {
    assertThat(on("w1").count("a")).isEqualTo(1);

    String crashed = cluster.mastersNode();
    cluster.crash(crashed);
    assertThat(on("w1").count("b")).isEqualTo(2);
    cluster.restart(crashed);

    String isolated = cluster.mastersNode();
    cluster.isolate(isolated);
    assertThat(cluster.mastersNode()).isNotEqualTo(isolated);
    assertThat(on("w1").count("c")).isEqualTo(3);
    cluster.heal();
    assertThat(on(isolated).count("d")).isEqualTo(4);

    cluster.stop(cluster.mastersNode());
    assertThat(on("w1").count("e")).isEqualTo(5);

    cluster.names().forEach(cluster::crash);
    cluster.names().forEach(cluster::restart);
    assertThat(on("w1").count("f")).isEqualTo(6);
  }

  @Test
  void cutsAndDelaysReachTheDataLane() throws InterruptedException {
    assertThat(sendOnLane("n1", "n2", "before")).isEqualTo(on("n2").receive(ofSeconds(60)).get());
    awaitDirectory("n1", nodes -> true); // an isolated node could no longer announce itself

    cluster.isolate("n2");
    sendOnLane("n1", "n2", "to the isolated");
    sendOnLane("n2", "n1", "from the isolated");
    awaitDirectory("n1", nodes -> nodes.stream().anyMatch(node -> !node.reachable()));
    assertThat(on("n1").receive(ofMillis(1))).isEmpty();
    assertThat(on("n2").receive(ofMillis(1))).isEmpty();

    cluster.heal();
    cluster.delay("n1", "n2", ofMillis(500), ofMillis(500));
    long start = System.nanoTime();
    assertThat(sendOnLane("n1", "n2", "late")).isEqualTo(on("n2").receive(ofSeconds(60)).get());
    assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(ofMillis(500).toNanos());
  }

  private Address sendOnLane(String from, String to, String text) {
    Address message = new Address("", "", 0, text);
    on(from).node.lane().send(on(to).node.address(Counting.INBOX), message);
    return message;
  }

  private void awaitDirectory(String node, Predicate<List<Directory.Node>> wanted) {
    CompletableFuture<Void> seen = new CompletableFuture<>();
    on(node)
        .node
        .directory()
        .subscribe(
            nodes -> {
              if (nodes.size() == 4 && wanted.test(List.copyOf(nodes.values()))) {
                seen.complete(null);
              }
            });
    assertThat(seen).succeedsWithin(ofSeconds(60));
  }
}
