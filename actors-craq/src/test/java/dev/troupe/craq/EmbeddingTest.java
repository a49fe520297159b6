package dev.troupe.craq;

import static org.assertj.core.api.Assertions.assertThat;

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
  }

  CompletionStage<Long> countVisit(ActorSystem<?> system, String page) {
    Craq craq = CraqNode.get(system).client();
    return craq.increment(Key.of("visits:" + page), 1, 1, Expiry.NEVER).thenApply(Result::number);
  }
}
