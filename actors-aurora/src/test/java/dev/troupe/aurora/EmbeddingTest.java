package dev.troupe.aurora;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.testkit.TroupeCluster;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The manual's examples. */
@Tag("cluster")
class EmbeddingTest {
  @RegisterExtension TroupeCluster cluster = TroupeCluster.ofVoters(3).with(AuroraNode::get);

  @Test
  void allNodesShareOneDatabase() {
    try (SqlSession session = AuroraNode.get(cluster.system("n1")).client().session()) {
      session.execute("CREATE TABLE notes (text)").toCompletableFuture().join();
    }
    assertThat(addNote(cluster.system("n2"), "first").toCompletableFuture().join()).isEqualTo(1);
    assertThat(addNote(cluster.system("n3"), "second").toCompletableFuture().join()).isEqualTo(2);
  }

  CompletionStage<Long> addNote(ActorSystem<?> system, String text) {
    SqlSession session = AuroraNode.get(system).client().session();
    return session
        .execute("INSERT INTO notes (text) VALUES (?)", text)
        .thenApply(SqlResult::lastInsertRowid)
        .whenComplete((id, error) -> session.close());
  }
}
