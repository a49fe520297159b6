package dev.troupe.mapreduce.pipeline.join;

import dev.troupe.mapreduce.pipeline.operator.BlockLimits;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.ShuffleKey;
import dev.troupe.mapreduce.pipeline.operator.Sink;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.mapreduce.task.sort.KeyHash;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * The shuffle before a {@link FilteredJoin}. It keeps the right table's blocks as they are, and
 * makes a {@link KeyFilter} of their keys. So the filter fits the rows that are joined, even if the
 * user's functions would give others the next time.
 */
public record KeyGathering(JoinSpec join) implements Shuffle {

  /** The least {@code record.max-bytes} with which it works. */
  public static final int MIN_PIECE = 1 << 10;

  private static final int PIECE = 16 << 10;

  /** Whether a pair has hashes or a piece of the filter, and no block of a bucket. */
  public static boolean isOfFilter(ShuffleKey key) {
    return key.group().length == 0;
  }

  private static void emitOfFilter(byte[] value, Task task) {
    task.emit(new ShuffleKey(ShuffleKey.none(), ShuffleKey.none()), value);
  }

  private static int pieceBytes(Task task) {
    return BlockLimits.of(0, PIECE, task).full();
  }

  @Override
  public Sink sender(int table, Task task) {
    return new BucketSender(join, table, null, relay(task), task);
  }

  @Override
  public Relay relay(Task task) {
    ByteBuffer hashes = ByteBuffer.allocate(pieceBytes(task));
    return (key, block) -> {
      task.emit(key, block);
      Entries entries = new Entries(List.of(block).iterator());
      while (entries.next()) {
        hashes.putInt(KeyHash.of(block, entries.key, entries.keyLength));
        if (hashes.remaining() < Integer.BYTES || !entries.hasNext()) {
          emitOfFilter(Arrays.copyOf(hashes.array(), hashes.position()), task);
          hashes.clear();
        }
      }
    };
  }

  @Override
  public Receiver receiver(Consumer<Object> next, Task task) {
    return (key, values) -> {
      if (isOfFilter(key)) {
        filterOf(values).write(pieceBytes(task), piece -> emitOfFilter(piece, task));
      } else {
        values.forEachRemaining(block -> task.emit(key, block));
      }
    };
  }

  private static KeyFilter filterOf(Iterator<byte[]> values) {
    KeyFilter filter = new KeyFilter();
    while (values.hasNext()) {
      IntBuffer hashes = ByteBuffer.wrap(values.next()).asIntBuffer();
      while (hashes.hasRemaining()) {
        filter.add(hashes.get());
      }
    }
    return filter;
  }

  @Override
  public Site site() {
    return join.site();
  }

  @Override
  public Partitioning partitioning() {
    return Partitioning.FILTER_AND_BUCKET;
  }

  @Override
  public String describe() {
    return PipelineStage.PREPARES + new BucketJoin(join).describe();
  }
}
