package dev.troupe.aurora.session;

import static dev.troupe.aurora.session.Sql.fails;
import static dev.troupe.aurora.session.Sql.numbers;
import static dev.troupe.aurora.session.Sql.run;
import static dev.troupe.aurora.volume.Volume.PAGE_BYTES;
import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.Aurora;
import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.scratch.ScratchDisk;
import dev.troupe.aurora.volume.VolumeException;
import dev.troupe.journal.budget.DiskAccount;
import dev.troupe.journal.budget.DiskBudget;
import dev.troupe.testing.Await;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transactions of many mini-transactions, and sorts beyond an engine's memory. */
@Tag("slow")
class LargeTransactionsTest {
  private static final String SUMS = "SELECT count(*), sum(n), sum(length(text)) FROM t";
  private static MemoryAurora aurora;
  private static SqlSession sql;

  @BeforeAll
  static void start() {
    aurora =
        MemoryAurora.start(
            """
        troupe.aurora.volume.max-transaction-bytes = 400 KiB
        troupe.aurora.sql { read-memory = 32 MiB, write-memory = 32 MiB }
        troupe.disk { kept-free = 0, max-bytes.aurora-scratch = 64 MiB }
        """);
    sql = aurora.client().session();
  }

  @AfterAll
  static void stop() {
    aurora.close();
  }

  @BeforeEach
  void fill() {
    aurora.volume.beforeAppend = () -> {};
    aurora.volume.noSpace = Optional.empty();
    run(sql, "DROP TABLE IF EXISTS t; VACUUM; CREATE TABLE t(n, text, more)");
    run(sql, numbers(500) + "INSERT INTO t SELECT 0, printf('%0500d', i), zeroblob(1300) FROM c");
  }

  @Test
  void aWholeTableChangesWhileAReaderKeepsItsSnapshot() {
    try (SqlSession reader = aurora.client().session()) {
      run(reader, "BEGIN; SELECT 1");
      run(sql, "CREATE INDEX i ON t(text); UPDATE t SET n = 2; ALTER TABLE t DROP more; VACUUM");
      run(sql, "UPDATE t SET n = 3 WHERE rowid = 7");
      assertThat(run(reader, SUMS)).isEqualTo("[[500, 0, 250000]]");
    }
    assertWholeWith(1001);
    assertNoStalePages();
  }

  @Test
  void rollbacksUndoWhatHasSpilled() {
    run(sql, "BEGIN; UPDATE t SET n = 1; SAVEPOINT s; UPDATE t SET n = 5, more = zeroblob(12000)");
    fails(sql.execute("UPDATE t SET more = iif(rowid < 500, 0, json('{'))"), Reason.SQL, "JSON");
    assertThat(run(sql, "SELECT min(length(more)) FROM t")).isEqualTo("[[12000]]");
    run(sql, "ROLLBACK TO s; COMMIT; BEGIN; UPDATE t SET n = 9, more = zeroblob(12000); ROLLBACK");
    assertWholeWith(500);
    Await.until(() -> scratchBytes(aurora) == 0);
  }

  @Test
  void aTakeoverBeforeAnyStepLeavesAllOrNothing() {
    Set<Boolean> outcomes = new HashSet<>();
    int sum = 0;
    AtomicInteger left = new AtomicInteger();
    for (int step = 1; left.get() <= 0; step++) {
      run(sql, "BEGIN; UPDATE t SET n = n + 1");
      left.set(step);
      beforeStep(left, () -> aurora.volume.takeOver("n1"));
      boolean committed = await(sql.execute("COMMIT").handle((done, error) -> error == null));
      aurora.volume.beforeAppend = () -> {};
      outcomes.add(committed);
      sum += committed ? 500 : 0;
      assertWholeWith(sum);
      run(sql, "PRAGMA user_version = " + step);
      assertNoStalePages();
    }
    assertThat(outcomes).hasSize(2);
  }

  @Test
  void aStepThatFindsNoQuorumIsRepeated() {
    beforeStep(
        new AtomicInteger(3),
        () -> {
          throw new VolumeException(VolumeException.Reason.NO_QUORUM, "read only");
        });
    run(sql, "BEGIN; UPDATE t SET n = 1; COMMIT");
    assertWholeWith(500);
  }

  @Test
  void segmentsThatFillUpGetTheirRoomBack() {
    beforeStep(new AtomicInteger(3), () -> aurora.volume.noSpace = Optional.of("the cap"));
    fails(sql.execute("UPDATE t SET n = 1"), Reason.SQL, "disk is full: the cap");
    assertWholeWith(0);
    assertNoStalePages();
  }

  @Test
  void anImportFreesBothPagesOfEachBlockAndTheMaps(@TempDir Path folder) {
    Path small = folder.resolve("small.db");
    run(sql, "DELETE FROM t WHERE rowid > 10; VACUUM");
    long bytes = await(aurora.client().exportFile(small, Aurora.Progress.NONE));
    run(sql, "UPDATE t SET more = randomblob(50000)");
    await(aurora.client().importFile(small, true, Aurora.Progress.NONE));
    assertThat(run(sql, SUMS)).isEqualTo("[[10, 0, 5000]]");
    assertThat(aurora.volume.pagesInUse()).isEqualTo(1 + bytes / PAGE_BYTES);
  }

  @Test
  void sortsSpillWithinTheBudget() {
    String sorted =
        "SELECT sum(octet_length(b) / 100000) FROM (SELECT i || zeroblob(100000) AS b FROM c GROUP BY 1)";
    assertThat(run(sql, numbers(400) + sorted)).isEqualTo("[[400]]");
    fails(sql.execute(numbers(2000) + sorted), Reason.TOO_LARGE, "max-bytes.aurora-scratch");
    Await.until(() -> scratchBytes(aurora) == 0);
  }

  static long scratchBytes(MemoryAurora of) {
    DiskAccount account =
        DiskBudget.of(of.system()).accounts().stream()
            .filter(it -> it.system().equals(ScratchDisk.NAME))
            .findAny()
            .orElseThrow();
    account.recount();
    return account.usedBytes();
  }

  private static void beforeStep(AtomicInteger left, Runnable fault) {
    aurora.volume.beforeAppend =
        () -> {
          if (left.decrementAndGet() == 0) {
            fault.run();
          }
        };
  }

  private static void assertWholeWith(int sum) {
    assertThat(run(sql, SUMS)).isEqualTo("[[500, " + sum + ", 250000]]");
    assertThat(run(sql, "PRAGMA integrity_check")).isEqualTo("[[ok]]");
  }

  /** Beside the file there are only the superblock and one page of the map. */
  private static void assertNoStalePages() {
    long pages = (Long) await(sql.execute("PRAGMA page_count")).rows().get(0).get(0);
    assertThat(aurora.volume.pagesInUse()).isLessThanOrEqualTo(pages + 2);
  }
}
