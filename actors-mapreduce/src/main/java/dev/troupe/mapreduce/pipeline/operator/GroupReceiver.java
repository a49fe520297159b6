package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.type.ByteSource;
import java.util.Iterator;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The reduce side of a shuffle in {@link PairBlocks}. It merges one bucket after the other into a
 * {@link GroupTable}, and then passes the groups on in the order of their keys. If they do not fit,
 * their pairs go through a sort on the disk, which gives the same rows in the same order.
 */
public final class GroupReceiver implements Shuffle.Receiver {
  /** What the sort of a table's keys takes for each. */
  private static final int SORT_BYTES = 24;

  private final Function<Pairs, GroupTable> newTable;
  private final Shuffle.Receiver ofSorted;
  private final Consumer<Object> next;
  private final Task task;
  private final long limit;
  private boolean isEmpty = true;

  /**
   * Makes the reduce side.
   *
   * @param newTable makes a table that writes to these pairs
   * @param ofSorted takes such pairs once they are sorted
   */
  public GroupReceiver(
      Function<Pairs, GroupTable> newTable,
      Shuffle.Receiver ofSorted,
      Consumer<Object> next,
      Task task) {
    this.newTable = newTable;
    this.ofSorted = ofSorted;
    this.next = next;
    this.task = task;
    limit = limit(task);
  }

  /** The {@link GroupTable#bytes} at which a table is drained. */
  public static long limit(Task task) {
    return task.memory() / 4;
  }

  @Override
  public void group(ShuffleKey address, Iterator<byte[]> pieces) {
    isEmpty = false;
    SpilledPairs spilled = new SpilledPairs(task);
    merge(pieces, spilled);
    if (!spilled.isEmpty()) {
      task.count(Counters.SPILLED_BYTES, spilled.passTo(ofSorted));
    }
  }

  private void merge(Iterator<byte[]> pieces, SpilledPairs spilled) {
    GroupTable table = newTable.apply(spilled);
    PairBlocks.read(
        pieces,
        new PairBlocks.Reader() {
          @Override
          public void pair(ByteSource group, ByteSource order, ByteSource value) {
            table.merge(group, order, value);
            if (table.bytes() + (long) SORT_BYTES * table.size() > limit) {
              table.drain();
            }
          }

          @Override
          public void endOfBucket() {
            table.endOfBucket();
          }
        },
        task);
    if (spilled.isEmpty()) {
      table.passAll(next, task);
    } else {
      table.drain();
    }
  }

  @Override
  public void finish() {
    if (isEmpty) {
      ofSorted.finish();
    }
  }
}
