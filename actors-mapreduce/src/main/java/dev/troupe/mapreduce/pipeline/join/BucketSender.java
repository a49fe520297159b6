package dev.troupe.mapreduce.pipeline.join;

import dev.troupe.mapreduce.pipeline.operator.BlockLimits;
import dev.troupe.mapreduce.pipeline.operator.ShuffleKey;
import dev.troupe.mapreduce.pipeline.operator.Sink;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.task.batch.KeySieve;
import dev.troupe.mapreduce.task.batch.Sieve;
import dev.troupe.mapreduce.task.sort.KeyHash;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.WholeNumbers;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;

/** The map side of a {@link BucketJoin}, for one of its tables. */
final class BucketSender implements Sink {

  private static final int BUFFERED_BYTES = 4 << 20;
  private static final int LARGEST_BLOCK = 16 << 10;

  /** More than a block with one row has beside it, if the key is a whole number. */
  private static final int AROUND_A_ROW = 32;

  private final int table;
  private final Task task;
  private final JoinSide.KeyWriter keys;
  private final Codec<Object> codec;
  private final boolean keepsUnmatched;
  private final ByteSink key;
  private final ByteSink[] blocks;
  private final int blockBytes;
  private final BlockLimits limits;

  /** Null if all rows are sent. */
  private final KeyFilter partners;

  private final BiConsumer<ShuffleKey, byte[]> out;

  /** Takes the bytes of a row that is not sent. */
  private final ByteSink unsent;

  private final Optional<Sieve> sieve;
  private long dropped;

  BucketSender(
      JoinSpec join, int table, KeyFilter partners, BiConsumer<ShuffleKey, byte[]> out, Task task) {
    this.partners = partners;
    this.out = out;
    this.table = table;
    this.task = task;
    JoinSide side = table == Entries.LEFT ? join.left() : join.right();
    keys = side.keyWriter();
    codec = side.rows().codec();
    keepsUnmatched =
        join.kind() == JoinKind.FULL || (join.kind() == JoinKind.LEFT && table == Entries.LEFT);
    key = task.newSink();
    blocks = new ByteSink[(int) task.parameters().get(BucketJoin.BUCKETS, 1)];
    blockBytes = Math.min(LARGEST_BLOCK, BUFFERED_BYTES / blocks.length);
    limits = BlockLimits.of(Entries.FIRST, blockBytes - blockBytes / 16, task);
    unsent = limits.newSink();
    OptionalInt whole = partners == null ? OptionalInt.empty() : side.wholeKey();
    sieve =
        whole.isEmpty()
            ? Optional.empty()
            : Optional.of(
                new KeySieve(whole.getAsInt(), limits.most() - AROUND_A_ROW, this::mayMatch));
  }

  @Override
  public Optional<Sieve> sieve() {
    return sieve;
  }

  private boolean mayMatch(long wholeKey) {
    key.clear();
    WholeNumbers.write(wholeKey, key);
    return partners.mayHave(KeyHash.of(key.array(), key.length()));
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
    int hash = KeyHash.of(key.array(), key.length());
    if (partners != null && !partners.mayHave(hash) && couldBeSent(row)) {
      dropped++;
      return;
    }
    // The hash's high bits, as a bucket's table takes the low ones.
    int bucket = (int) ((Integer.toUnsignedLong(hash) * blocks.length) >>> 32);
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

  /** A row with a null, or a row that is too long, must fail whether or not it has a partner. */
  private boolean couldBeSent(Object row) {
    unsent.clear();
    Entries.append(key, row, codec, unsent);
    return Entries.FIRST + unsent.length() <= limits.most();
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
    limits.send(block, last, bytes -> out.accept(to, bytes));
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
    dropped += sieve.map(Sieve::dropped).orElse(0L);
    if (dropped > 0) {
      task.count(FilteredJoin.DROPPED, dropped);
    }
  }
}
