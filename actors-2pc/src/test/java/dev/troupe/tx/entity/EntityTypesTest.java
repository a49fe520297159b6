package dev.troupe.tx.entity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.tx.Entities;
import dev.troupe.tx.ShardedEntities;
import dev.troupe.tx.TxNode;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Tag("cluster")
@Timeout(240)
class EntityTypesTest {
  private static Entities<String, String> cells(ActorSystem<?> system) {
    return ShardedEntities.init(system, "cell", id -> "", String::concat);
  }

  private static String append(ActorSystem<?> system) {
    return TxNode.get(system)
        .transactions()
        .run(tx -> cells(system).change(tx, "a", "x"))
        .toCompletableFuture()
        .join();
  }

  private static void awaitDisagreement(ActorSystem<?> system, boolean wanted) {
    CompletableFuture<Void> seen = new CompletableFuture<>();
    ClusterNode.get(system)
        .directory()
        .subscribe(
            nodes -> {
              if (EntityTypes.ID.of(system).disagreement().isPresent() == wanted) {
                seen.complete(null);
              }
            });
    seen.join();
  }

  @Test
  void noEntityIsUsedWhileTwoMembersCountShardsDifferently() {
    try (TroupeCluster cluster =
        TroupeCluster.ofVoters(1)
            .workers(1)
            .configOfNode(
                node -> "troupe.tx.sharding.number-of-shards = " + (node.equals("n1") ? 4 : 5))
            .config("troupe.tx.time-limit = 90s")
            .with(EntityTypesTest::cells)
            .start()) {
      ActorSystem<?> n1 = cluster.system("n1");
      awaitDisagreement(n1, true);
      assertThatThrownBy(() -> append(n1))
          .hasMessageContainingAll("number-of-shards", "4 on n1, but 5 on w1");
      cluster.stop("w1");
      awaitDisagreement(n1, false);
      assertThat(append(n1)).isEqualTo("x");
    }
  }
}
