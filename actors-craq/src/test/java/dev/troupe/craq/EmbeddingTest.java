package dev.troupe.craq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.testkit.TroupeCluster;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The manual's examples. */
@Tag("slow")
@Tag("cluster")
class EmbeddingTest {
  @RegisterExtension TroupeCluster cluster = TroupeCluster.ofVoters(3).with(CraqNode::get);

  @Test
  void allNodesCountTogether() {
    countVisit(cluster.system("n1"), "home").toCompletableFuture().join();
    assertThat(countVisit(cluster.system("n2"), "home").toCompletableFuture().join()).isEqualTo(2);

    Craq craq = CraqNode.get(cluster.system("n1")).client();
    craq.set(Key.of("visits:home"), new byte[] {'x'}).toCompletableFuture().join();
    assertThatThrownBy(countVisit(cluster.system("n1"), "home").toCompletableFuture()::join)
        .hasMessageContaining("NOT_A_NUMBER");
  }

  CompletionStage<Long> countVisit(ActorSystem<?> system, String page) {
    Craq craq = CraqNode.get(system).client();
    return craq.increment(Key.of("visits:" + page), 1, 1, Expiry.NEVER)
        .thenApply(result -> result.orThrow().number());
  }
}
