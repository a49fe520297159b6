package dev.troupe.mapreduce.pipeline.join;

import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.ShuffleKey;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.task.type.Codec;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Joins one bucket at a time: the right rows are held, and the left ones pass by. Where a frequent
 * key makes the right rows too many, both tables go to the disk, and the left rows pass by once for
 * each portion of the right ones.
 */
final class BucketReceiver implements Shuffle.Receiver {
  /** Fits into the smallest heap that a job can have. */
  private static final int PORTION_BYTES = 8 << 20;

  private final JoinKind kind;
  private final Task task;
  private final Codec<Object> leftRows;
  private final BuildTable table;
  private final BiConsumer<Object, Object> output;
  private final BitSet matchedRight = new BitSet();

  BucketReceiver(JoinSpec join, Consumer<Object> next, Task task) {
    this.task = task;
    kind = join.kind();
    leftRows = join.left().rows().codec();
    table = new BuildTable(join.right().rows());
    output = join.output(next);
  }

  @Override
  public void group(ShuffleKey key, Iterator<byte[]> values) {
    Blocks blocks = new Blocks(values);
    Entries right = new Entries(blocks.of(Entries.RIGHT));
    table.load(right, PORTION_BYTES);
    if (!right.hasNext()) {
      probe(blocks.of(Entries.LEFT), null, true);
      return;
    }
    try (BlockFile rest = new BlockFile(task.scratch());
        BlockFile left = new BlockFile(task.scratch())) {
      int end = right.start + right.size();
      if (end < right.block.length) { // its first byte stands where a block names its table
        rest.add(Arrays.copyOfRange(right.block, end - Entries.FIRST, right.block.length));
      }
      blocks.of(Entries.RIGHT).forEachRemaining(rest::add);
      blocks.of(Entries.LEFT).forEachRemaining(left::add);
      joinInPortions(new Entries(rest.read()), left);
    }
  }

  private void joinInPortions(Entries rest, BlockFile left) {
    BitSet matchedLeft = kind == JoinKind.INNER ? null : new BitSet();
    while (rest.hasNext()) {
      probe(left.read(), matchedLeft, false);
      table.load(rest, PORTION_BYTES);
      task.alive();
    }
    probe(left.read(), matchedLeft, true);
  }

  /**
   * Passes the left rows by the table.
   *
   * @param matchedLeft the left rows that have had a partner in earlier portions; null if unneeded
   */
  private void probe(Iterator<byte[]> blocks, BitSet matchedLeft, boolean lastPortion) {
    Entries left = new Entries(blocks);
    for (int number = 0; left.next(); number++) {
      int first = table.first(left.block, left.key, left.keyLength);
      if (first != BuildTable.NONE) {
        joinPartners(left, first);
        if (matchedLeft != null) {
          matchedLeft.set(number);
        }
      } else if (kind != JoinKind.INNER
          && lastPortion
          && (matchedLeft == null || !matchedLeft.get(number))) {
        output.accept(left.row(leftRows), null);
      }
      task.alive();
    }
    if (kind == JoinKind.FULL) {
      for (int row = 0; row < table.size(); row++) {
        if (!matchedRight.get(row)) {
          output.accept(null, table.row(row));
          task.alive();
        }
      }
      matchedRight.clear();
    }
  }

  private void joinPartners(Entries left, int first) {
    Object leftRow = left.row(leftRows);
    for (int row = first;
        row != BuildTable.NONE;
        row = table.next(row, left.block, left.key, left.keyLength)) {
      output.accept(leftRow, table.row(row));
      if (kind == JoinKind.FULL) {
        matchedRight.set(row);
      }
      task.alive();
    }
  }

  /** A bucket's blocks, of which those of the right table come first. */
  private static final class Blocks {
    private final Iterator<byte[]> values;
    private byte[] ahead;

    Blocks(Iterator<byte[]> values) {
      this.values = values;
    }

    Iterator<byte[]> of(int table) {
      return new Iterator<>() {
        @Override
        public boolean hasNext() {
          if (ahead == null && values.hasNext()) {
            ahead = values.next();
          }
          return ahead != null && ahead[0] == table;
        }

        @Override
        public byte[] next() {
          if (!hasNext()) {
            throw new NoSuchElementException();
          }
          byte[] block = ahead;
          ahead = null;
          return block;
        }
      };
    }
  }
}
