package dev.troupe.tx.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.tx.FeedEntry;
import dev.troupe.tx.Site;
import dev.troupe.tx.TxException;
import dev.troupe.tx.TxNode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The one call, on real members of a cluster. */
@Tag("slow")
@Timeout(240)
@Tag("cluster")
class TxNodeTest {
  @RegisterExtension
  final TroupeCluster cluster =
      TroupeCluster.ofVoters(3)
          .workers(1)
          .config("troupe.tx { tables = [orders, stock], time-limit = 60s }")
          .configOfNode(node -> node.equals("n2") ? "troupe.tx.time-limit = 2s" : "")
          .with(TxNode::get);

  @Test
  void anIsolatedNodeCommitsNothingAndTheOthersGoOn() {
    await(sell("w1", "first"));
    await(order(cluster.system("w1"), "first", new byte[1]));

    cluster.isolate("n2");
    assertThatThrownBy(() -> await(order(cluster.system("n2"), "alone", new byte[1])))
        .hasCauseInstanceOf(TxException.class);
    assertThatThrownBy(() -> await(sell("n2", "isolated"))).hasCauseInstanceOf(TxException.class);
    await(sell("w1", "second"));
    cluster.heal();

    cluster.crash(cluster.mastersNode());
    await(sell("w1", "third"));
    for (String table : List.of("orders", "stock")) {
      TxNode node = cluster.on("w1", TxNode::get);
      var rows = await(node.transactions().read(at -> at.scan(node.table(table), "a", "z")));
      assertThat(rows).containsOnlyKeys("first", "second", "third");
      var fed =
          node.feed(table)
              .changes(Offset.noOffset())
              .map(FeedEntry::id)
              .takeWhile(key -> !key.equals("third"), true);
      assertThat(await(fed.runWith(Sink.seq(), cluster.system("w1"))))
          .containsSubsequence("first", "second", "third")
          .doesNotContain("alone", "isolated");
    }
  }

  /** The README's code. */
  private static CompletionStage<Boolean> order(ActorSystem<?> system, String seat, byte[] buyer) {
    TxNode node = TxNode.get(system);
    Site orders = node.table("orders");
    return node.transactions()
        .runBlocking(
            tx -> {
              boolean free = tx.getForUpdate(orders, seat).isEmpty();
              if (free) {
                tx.put(orders, seat, buyer);
              }
              return free;
            });
  }

  private CompletionStage<Void> sell(String from, String item) {
    TxNode node = cluster.on(from, TxNode::get);
    return node.transactions()
        .run(
            tx -> {
              tx.put(node.table("orders"), item, from.getBytes(UTF_8));
              tx.put(node.table("stock"), item, new byte[0]);
              return CompletableFuture.completedFuture(null);
            });
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
