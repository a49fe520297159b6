package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.pipeline.type.UserFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The map side of a shuffle with a {@link GroupTable}. If a full table has hardly reduced its rows,
 * it goes on with one that fits the processor's cache, and still catches frequent keys.
 */
public final class GroupSender implements Sink {
  private static final long SMALL_BYTES = 256 << 10;

  /** With fewer rows for each pair, a large table costs more than the blocks that it saves. */
  private static final double MIN_REDUCTION = 1.5;

  private final GroupTable table;
  private final Pairs out;
  private long limit;
  private long rows;
  private long pairs;

  /** The table writes to the pairs that it is given. */
  public GroupSender(Function<Pairs, GroupTable> newTable, Pairs out, Task task) {
    this.out = out;
    // The sort buffer takes three eighths.
    limit = task.memory() / 8;
    table =
        newTable.apply(
            (group, order, value) -> {
              pairs++;
              out.add(group, order, value);
            });
  }

  @Override
  public void accept(Object row) {
    table.add(row);
    added(1);
  }

  @Override
  public boolean takesColumns(Predicate<UserFunction> isColumn) {
    return table.takesColumns(isColumn);
  }

  @Override
  public void acceptAll(Columns batch) {
    table.addAll(batch);
    added(batch.count());
  }

  private void added(int count) {
    rows += count;
    if (table.bytes() > limit) {
      drain();
    }
  }

  private void drain() {
    table.drain();
    if (out instanceof PairBlocks && rows < MIN_REDUCTION * pairs) {
      limit = Math.min(limit, SMALL_BYTES);
    }
  }

  @Override
  public void finish() {
    table.drain();
    out.finish();
  }
}
