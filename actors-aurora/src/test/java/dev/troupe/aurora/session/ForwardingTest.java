package dev.troupe.aurora.session;

import static dev.troupe.aurora.session.Sql.ENDLESS;
import static dev.troupe.aurora.session.Sql.fails;
import static dev.troupe.aurora.session.Sql.run;
import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.SqlSession.Transaction;
import dev.troupe.testing.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sessions of n2, while n1 writes at first. */
@Tag("slow")
class ForwardingTest {
  private final MemoryAurora aurora =
      MemoryAurora.start(3, "troupe.aurora.sql.replica-reads-after = 300 ms");
  private final SqlSession session = aurora.node("n2").client().session();

  @BeforeEach
  void createTable() {
    run(session, "CREATE TABLE t(v)");
  }

  @AfterEach
  void stop() {
    aurora.close();
  }

  @Test
  void eachCallRunsOnceThoughMessagesAreLostAndDoubled() {
    Random random = new Random(1);
    aurora.copies =
        (node, message) -> List.of(0, 1, 1, 1, 1, 1, 1, 2, 2, 3).get(random.nextInt(10));
    byte[] blob = new byte[2_500_000];
    random.nextBytes(blob);
    for (int i = 0; i < 10; i++) {
      await(session.execute("INSERT INTO t VALUES (?)", i));
    }
    assertThat(await(session.execute("INSERT INTO t VALUES (?) RETURNING v", blob)).rows().get(0))
        .containsExactly(blob);
    assertThat(await(session.describe("SELECT ?1")).parameters()).containsExactly("?1");
    assertThat(run(session, "SELECT count(*) FROM t")).isEqualTo("[[11]]");

    var endless = session.execute(ENDLESS);
    session.cancel();
    fails(endless, Reason.CANCELLED, "");
  }

  @Test
  void aSessionOutlivesTheWriterButItsTransactionDoesNot() {
    run(session, "PRAGMA recursive_triggers = ON; INSERT INTO t VALUES (1)");
    run(session, "BEGIN; INSERT INTO t VALUES (2)");
    aurora.volume.takeOver("n3");
    fails(session.execute("COMMIT"), Reason.TRANSACTION_LOST, "n1");
    assertThat(
            run(session, "SELECT v, last_insert_rowid() > 0, * FROM pragma_recursive_triggers, t"))
        .isEqualTo("[[1, 1, 1, 1]]");
  }

  @Test
  void aCommitThatATakeoverInterruptsHasAnUnknownOutcome_10_7() {
    SqlSession atWriter = aurora.client().session();
    aurora.volume.hold();
    var forwarded = session.executeScript("BEGIN; INSERT INTO t VALUES ('lost'); COMMIT");
    var local = atWriter.execute("INSERT INTO t VALUES ('lost too')");
    Await.until(() -> aurora.volume.undurableCommits() == 2);
    aurora.volume.takeOver("n3");
    fails(forwarded, Reason.UNKNOWN_OUTCOME, "unknown whether");
    fails(local, Reason.UNKNOWN_OUTCOME, "unknown whether");
    assertThat(session.transaction()).isEqualTo(Transaction.NONE);

    // The change counter is again what n1 has in its cache, above other pages.
    run(session, "INSERT INTO t VALUES ('a'); INSERT INTO t VALUES ('b')");
    aurora.volume.takeOver("n1");
    assertThat(run(atWriter, "INSERT INTO t VALUES ('c'); SELECT * FROM t"))
        .isEqualTo("[[a], [b], [c]]");
  }

  @Test
  void aWriteThatWaitsAtTheFormerWriterIsNotInDoubt() {
    SqlSession atWriter = aurora.client().session();
    run(atWriter, "BEGIN IMMEDIATE");
    var waiting = session.execute("INSERT INTO t VALUES (1)");
    Await.until(() -> aurora.node("n1").counters().waitingToWrite() == 1);
    aurora.volume.takeOver("n3");
    CountDownLatch polls = new CountDownLatch(2);
    aurora.copies =
        (node, message) -> {
          if (message instanceof SqlMessage.Fetch) {
            polls.countDown();
          }
          return 1;
        };
    Await.until(() -> polls.getCount() == 0 || waiting.toCompletableFuture().isDone());
    atWriter.close();
    assertThat(await(waiting).changes()).isEqualTo(1);
  }

  @Test
  void aReadIsRepeatedAtTheNewWriter() {
    aurora.copies = (node, message) -> node.equals("n1") ? 0 : 1;
    var read = session.execute("SELECT count(*) FROM t");
    aurora.volume.takeOver("n3");
    assertThat(await(read).rows()).containsExactly(List.of(0L));
  }

  @Test
  void readsGoOnAtAReplicaWhileNoWriterIsReachable_10_5() {
    aurora.copies = (node, message) -> node.equals("n1") ? 0 : 1;
    aurora.away = "n1";
    assertThat(run(session, "SELECT count(*) FROM t")).isEqualTo("[[0]]");
    assertThat(aurora.node("n2").counters().statements()).isEqualTo(1);
  }

  @Test
  void byDefaultOnlyAReplicaSessionReadsWithoutAWriter() {
    assertThat(SqlSettings.of(ConfigFactory.load()).replicaReadsAfter()).isEmpty();
    try (MemoryAurora cut = MemoryAurora.start(2, "troupe.aurora.sql.unavailable-after = 1 s")) {
      cut.copies = (node, message) -> node.equals("n1") ? 0 : 1;
      cut.away = "n1";
      fails(cut.node("n2").client().session().execute("SELECT 1"), Reason.UNAVAILABLE, "writer");
      assertThat(run(cut.node("n2").client().replicaSession(), "SELECT 1")).isEqualTo("[[1]]");
    }
  }

  @Test
  void theTransactionOfANodeThatFallsSilentGivesUpTheTurn() {
    run(session, "BEGIN; INSERT INTO t VALUES (1)");
    aurora.copies = (node, message) -> 0;
    assertThat(run(aurora.client().session(), "INSERT INTO t VALUES (2); SELECT * FROM t"))
        .isEqualTo("[[2]]");
    aurora.copies = (node, message) -> 1;
    fails(session.execute("COMMIT"), Reason.TRANSACTION_LOST, "sql.silent-after");
  }

  @Test
  void aReplicaSessionReadsAtItsNodeAndMovesToTheWriterToWrite_10_9() {
    SqlSession replica = aurora.node("n3").client().replicaSession();
    assertThat(run(replica, "INSERT INTO t VALUES (1); SELECT * FROM t")).isEqualTo("[[1]]");
    assertThat(aurora.node("n3").counters().statements()).isEqualTo(1);

    run(replica, "BEGIN; SELECT * FROM t WHERE v = 1");
    run(session, "INSERT INTO t VALUES (2)");
    run(replica, "INSERT INTO t VALUES (3); COMMIT");
    run(replica, "BEGIN; SELECT sum(v) FROM t");
    run(session, "INSERT INTO t VALUES (4)");
    fails(replica.execute("DELETE FROM t"), Reason.CONFLICT, "");
    assertThat(run(replica, "ROLLBACK; SELECT sum(v) FROM t")).isEqualTo("[[10]]");
  }

  @Test
  void enginesDrawTheirOwnRandomNumbers() {
    List<String> drawn = new ArrayList<>();
    for (String node : List.of("n1", "n2", "n3")) {
      aurora.volume.takeOver(node);
      drawn.add(run(session, "SELECT random()"));
    }
    assertThat(drawn).doesNotHaveDuplicates();
  }

  @Test
  void callsEndWhenTheirNodeStops() {
    aurora.copies = (node, message) -> 0;
    var forwarded = session.execute("SELECT 1");
    aurora.close();
    fails(forwarded, Reason.UNAVAILABLE, "stopped");
    fails(aurora.client().session().execute("SELECT 1"), Reason.UNAVAILABLE, "stopped");
  }
}
