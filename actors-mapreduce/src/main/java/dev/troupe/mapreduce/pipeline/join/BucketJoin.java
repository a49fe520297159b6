package dev.troupe.mapreduce.pipeline.join;

import dev.troupe.mapreduce.pipeline.operator.BlockLimits;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.ShuffleKey;
import dev.troupe.mapreduce.pipeline.operator.Sink;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.task.sort.KeyHash;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.Codec;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.apache.pekko.annotation.InternalApi;

/**
 * The shuffle of a join. The map side appends each row to a block of its key's bucket, so the
 * engine sorts only blocks. Neither the number of buckets nor any limit follows the heap, so the
 * rows come out in the same order in every run.
 */
@InternalApi
public record BucketJoin(JoinSpec join) implements Shuffle {
  /** The parameter with the number of buckets, which all stages of a pipeline share. */
  public static final String BUCKETS = "job.stage.buckets";

  private static final int BUFFERED_BYTES = 4 << 20;
  private static final int LARGEST_BLOCK = 16 << 10;

  /** Throws the user's mistake if the left rows cannot become bytes. */
  public static Shuffle of(JoinSpec join) {
    join.left().rows().checked(join.site(), "the left table's rows");
    return new BucketJoin(join);
  }

  @Override
  public Partitioning partitioning() {
    return Partitioning.BUCKET;
  }

  @Override
  public Site site() {
    return join.site();
  }

  @Override
  public String describe() {
    return join.kind().method + " at " + join.site();
  }

  @Override
  public Sink sender(int table, Task task) {
    return new Sender(join, table, task);
  }

  @Override
  public Receiver receiver(Consumer<Object> next, Task task) {
    return new BucketReceiver(join, next, task);
  }

  private static final class Sender implements Sink {
    private final int table;
    private final Task task;
    private final JoinSide.KeyWriter keys;
    private final Codec<Object> codec;
    private final boolean keepsUnmatched;
    private final ByteSink key;
    private final ByteSink[] blocks;
    private final int blockBytes;
    private final BlockLimits limits;

    Sender(JoinSpec join, int table, Task task) {
      this.table = table;
      this.task = task;
      JoinSide side = table == Entries.LEFT ? join.left() : join.right();
      keys = side.keyWriter();
      codec = side.rows().codec();
      keepsUnmatched =
          join.kind() == JoinKind.FULL || (join.kind() == JoinKind.LEFT && table == Entries.LEFT);
      key = task.newSink();
      blocks = new ByteSink[(int) task.parameters().get(BUCKETS, 1)];
      blockBytes = Math.min(LARGEST_BLOCK, BUFFERED_BYTES / blocks.length);
      limits = BlockLimits.of(Entries.FIRST, blockBytes - blockBytes / 16, task);
    }

    @Override
    public void accept(Object row) {
      key.clear();
      boolean hasKey = keys.write(row, key);
      if (!hasKey) {
        if (!keepsUnmatched) {
          return;
        }
        key.clear();
        codec.write(row, key); // only to spread such rows over the buckets
      }
      // The hash's high bits, as a bucket's table takes the low ones.
      long hash = Integer.toUnsignedLong(KeyHash.of(key.array(), key.length()));
      int bucket = (int) ((hash * blocks.length) >>> 32);
      if (!hasKey) {
        key.clear();
      }
      ByteSink block = blocks[bucket] != null ? blocks[bucket] : begin(bucket);
      int last = block.length();
      Entries.append(key, row, codec, block);
      if (block.length() >= limits.full()) {
        send(bucket, last);
      }
    }

    private ByteSink begin(int bucket) {
      blocks[bucket] = limits.newSink();
      blocks[bucket].put(table);
      return blocks[bucket];
    }

    /** The right table's blocks are sorted first. */
    private void send(int bucket, int last) {
      ByteSink block = blocks[bucket];
      byte[] group = ByteBuffer.allocate(Integer.BYTES).putInt(bucket).array();
      ShuffleKey to = new ShuffleKey(group, new byte[] {(byte) (2 - table)});
      limits.send(block, last, bytes -> task.emit(to, bytes));
      if (block.array().length > 2 * blockBytes) { // large rows must not stay in every bucket
        blocks[bucket] = null;
      }
    }

    @Override
    public void finish() {
      for (int bucket = 0; bucket < blocks.length; bucket++) {
        if (blocks[bucket] != null && blocks[bucket].length() > Entries.FIRST) {
          send(bucket, Entries.FIRST);
        }
      }
    }
  }
}
