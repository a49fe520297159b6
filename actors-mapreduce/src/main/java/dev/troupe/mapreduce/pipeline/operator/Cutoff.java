package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.task.batch.CodeMemo;
import dev.troupe.mapreduce.task.batch.ColumnValues;

/**
 * The values of a column that have come too late for a table's top. A task's top only gets better,
 * so they stay too late, and so are all that sort behind them.
 */
final class Cutoff {
  private final boolean descending;

  /** 1 for the codes of a dictionary that are too late. */
  private final CodeMemo lateCodes = new CodeMemo();

  /** What gave meaning to the numbers; another file may store them in another unit. */
  private Object source;

  /** No stored number of a greater rank is in time. */
  private long maxRank;

  private boolean missingIsLate;

  Cutoff(boolean descending) {
    this.descending = descending;
  }

  /** Moves the rows that may be in time to the front, and returns their number. */
  int retain(ColumnValues values, int[] rows, int count) {
    if (values.source() != source) {
      source = values.source();
      maxRank = Long.MAX_VALUE;
    }
    boolean ranks = values.hasRanks();
    long[] late = ranks ? null : lateCodes.of(values);
    int kept = 0;
    for (int i = 0; i < count; i++) {
      int row = rows[i];
      rows[kept] = row;
      if (!values.isPresent(row)) {
        kept += missingIsLate ? 0 : 1;
      } else if (ranks
          ? rank(values, row) <= maxRank
          : late == null || late[values.code(row)] == 0) {
        kept++;
      }
    }
    return kept;
  }

  private long rank(ColumnValues values, int row) {
    return descending ? ~values.rank(row) : values.rank(row);
  }

  /** Notes that this row's value is too late, whatever its other values are. */
  void learn(ColumnValues values, int row) {
    if (!values.isPresent(row)) {
      missingIsLate = true;
    } else if (values.hasRanks()) {
      maxRank = Math.min(maxRank, Math.max(Long.MIN_VALUE + 1, rank(values, row)) - 1);
    } else if (lateCodes.of(values) != null) {
      lateCodes.of(values)[values.code(row)] = 1;
    }
  }
}
