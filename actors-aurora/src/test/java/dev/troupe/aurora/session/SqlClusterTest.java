package dev.troupe.aurora.session;

import static dev.troupe.aurora.session.Sql.failure;
import static dev.troupe.aurora.session.Sql.numbers;
import static dev.troupe.aurora.session.Sql.run;
import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.Aurora;
import dev.troupe.aurora.Aurora.Progress;
import dev.troupe.aurora.AuroraNode;
import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.SqlSession.Transaction;
import dev.troupe.cluster.testkit.TroupeCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes, with the real volume. */
@Tag("slow")
@Tag("cluster")
class SqlClusterTest {
  @RegisterExtension
  final TroupeCluster cluster =
      TroupeCluster.ofVoters(3)
          .config("troupe.aurora.sql.unavailable-after = 100 s")
          .with(AuroraNode::get);

  @Test
  void answeredTransfersOutliveTheWriterAndNoReaderSeesHalfOfOne(@TempDir Path folder) {
    try (SqlSession session = client("n1").session()) {
      run(session, "CREATE TABLE account(id INTEGER PRIMARY KEY, balance)");
      run(session, "CREATE TABLE done(id INTEGER PRIMARY KEY)");
      run(session, numbers(2000) + "INSERT INTO account SELECT i, 0 FROM c");
    }
    String writer = AuroraNode.get(cluster.system("n1")).volume().role().writer().orElseThrow();
    List<String> others = cluster.names().stream().filter(it -> !it.equals(writer)).toList();
    SqlSession replica = client(others.get(0)).replicaSession();
    SqlSession plain = client(others.get(1)).session();
    for (int i = 1; i <= 24; i++) {
      CompletionStage<?> other = transfer(plain, 100 + i);
      if (i == 12) {
        cluster.crash(writer);
      }
      finish(replica, transfer(replica, i), i);
      assertThat(run(replica, "SELECT count(*) FROM done WHERE id < 100"))
          .isEqualTo("[[" + i + "]]");
      assertThat(run(replica, "SELECT sum(balance) FROM account")).isEqualTo("[[0]]");
      finish(plain, other, 100 + i);
    }

    Path file = folder.resolve("export.db");
    await(client(others.get(0)).exportFile(file, Progress.NONE));
    run(plain, "DROP TABLE account; DROP TABLE done");
    await(client(others.get(1)).importFile(file, false, Progress.NONE));
    assertThat(
            run(
                plain,
                "SELECT sum(balance), (SELECT count(*) FROM done) FROM account WHERE id < 999"))
        .isEqualTo("[[-48, 48]]");
  }

  private static CompletionStage<?> transfer(SqlSession session, int id) {
    return session.executeScript(
        """
        BEGIN;
        INSERT INTO done VALUES (%d);
        UPDATE account SET balance = balance - 1 WHERE id = %<d;
        UPDATE account SET balance = balance + 1 WHERE id = 2000 - %<d;
        COMMIT
        """
            .formatted(id));
  }

  /** Does what the manual asks of a client after a takeover. */
  private static void finish(SqlSession session, CompletionStage<?> attempt, int id) {
    boolean mayHaveCommitted = false;
    for (Throwable error = errorOf(attempt);
        error != null;
        error = errorOf(transfer(session, id))) {
      Reason reason = ((SqlException) error).reason();
      if (mayHaveCommitted && reason == Reason.SQL) {
        assertThat(error).hasMessageContaining("done.id");
        run(session, "ROLLBACK");
        return;
      }
      assertThat(reason).as("%s", error).isIn(Reason.TRANSACTION_LOST, Reason.UNKNOWN_OUTCOME);
      mayHaveCommitted |= reason == Reason.UNKNOWN_OUTCOME;
      if (session.transaction() != Transaction.NONE) {
        run(session, "ROLLBACK");
      }
    }
  }

  private static Throwable errorOf(CompletionStage<?> attempt) {
    return await(attempt.handle((result, failure) -> failure));
  }

  private Aurora client(String node) {
    return AuroraNode.get(cluster.system(node)).client();
  }
}
