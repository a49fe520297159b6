package dev.troupe.aurora.session;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.engine.Limits;
import dev.troupe.aurora.engine.Query;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * What a transaction has read before its first write. If the same queries give the same rows once
 * it has the turn, it is as if it had begun there, which keeps it serializable. SQLite itself would
 * refuse it after any other commit.
 *
 * @param lsn of the snapshot
 * @param bytes beyond a limit the reads are forgotten
 */
record ReadSet(long lsn, List<Read> reads, long bytes) {
  private static final long MAX_BYTES = 256 << 10;

  record Read(Query query, List<SqlResult> results) {}

  static ReadSet at(long lsn) {
    return new ReadSet(lsn, List.of(), 0);
  }

  ReadSet plus(Query query, List<SqlResult> results) {
    long sum = bytes + query.bytes();
    for (SqlResult result : results) {
      sum += result.rows().stream().mapToLong(Limits::bytes).sum();
    }
    if (sum > MAX_BYTES) {
      return forgotten();
    }
    List<Read> all = new ArrayList<>(reads);
    all.add(new Read(query, results));
    return new ReadSet(lsn, all, sum);
  }

  /** For a transaction that has learnt something which cannot be compared. */
  ReadSet forgotten() {
    return new ReadSet(lsn, List.of(), MAX_BYTES + 1);
  }

  /** Fails with {@code CONFLICT} unless the state at this LSN gives the same results. */
  void validate(long now, Function<Query, List<SqlResult>> run) {
    if (now != lsn && (bytes > MAX_BYTES || !reads.stream().allMatch(it -> holds(it, run)))) {
      throw new SqlException(
          Reason.CONFLICT,
          "another transaction may have changed what this one has read; run it again, or begin it"
              + " with BEGIN IMMEDIATE");
    }
  }

  private static boolean holds(Read read, Function<Query, List<SqlResult>> run) {
    try {
      return Arrays.deepEquals(values(read.results()), values(run.apply(read.query())));
    } catch (SqlException e) {
      if (e.reason() == Reason.SQL) {
        return false;
      }
      throw e;
    }
  }

  /** As nested arrays, in which blobs compare by their bytes. */
  private static Object[] values(List<SqlResult> results) {
    return results.stream()
        .map(it -> new Object[] {it.columns(), it.rows().stream().map(List::toArray).toArray()})
        .toArray();
  }
}
