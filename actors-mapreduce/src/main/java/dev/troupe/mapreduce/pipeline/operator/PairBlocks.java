package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.task.input.InputParameters;
import dev.troupe.mapreduce.task.sort.KeyHash;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.BytesCodec;
import dev.troupe.mapreduce.task.type.WholeNumbers;
import java.util.Arrays;
import java.util.Iterator;

/**
 * Packs pairs into a block for each hash bucket, so that the engine sorts only blocks. A pair gets
 * to the reduce task that it would have reached by itself, behind the earlier ones of its bucket.
 *
 * <pre>
 * piece of a block:  its bucket | 1 if a piece follows | bytes
 * block:             pairs
 * pair:              length | group | length | order | 0, or the length and one | value
 * length:            one byte below 255, or 255 and a whole number
 * </pre>
 *
 * A 0 stands for a value that repeats the order, or the group if there is no order.
 */
public final class PairBlocks implements Pairs {
  private static final int HEADER = 2;
  private static final int LONG_LENGTH = 255;

  private static final int MIN_BLOCK = 128;
  private static final int LARGEST_BLOCK = 16 << 10;
  private static final int MAX_BUCKETS = 256;

  private final Task task;
  private final boolean spreadsOrders;
  private final int partitions;
  private final int buckets;
  private final int blockBytes;
  private final int mostBytes;
  private final ByteSink[] blocks;
  private final ByteSink key;

  /** For each reduce task a group that the engine sends there. */
  private final byte[][] addresses;

  /** Takes the pairs of blocks, each until the next call. */
  interface Reader {
    void pair(ByteSource group, ByteSource order, ByteSource value);

    void endOfBucket();
  }

  /**
   * For a task that {@link Task#sendsBlocks}.
   *
   * @param spreadsOrders whether a pair's bucket follows its order too
   */
  public PairBlocks(Task task, boolean spreadsOrders) {
    this.task = task;
    this.spreadsOrders = spreadsOrders;
    partitions = task.partitions();
    buckets = Math.max(Math.max(1, MAX_BUCKETS / partitions), Math.min(64, 4_096 / partitions));
    blocks = new ByteSink[partitions * buckets];
    long share = task.memory() / 64 / blocks.length;
    blockBytes = (int) Math.max(MIN_BLOCK, Math.min(LARGEST_BLOCK, share));
    mostBytes = InputParameters.maxRecord(task.parameters());
    key = task.newSink();
    addresses = new byte[partitions][];
    ByteSink address = new ByteSink(1 + Long.BYTES);
    for (int tried = 0, found = 0; found < partitions; tried++) {
      address.clear();
      WholeNumbers.write(tried, address);
      int partition = KeyHash.partition(hashOf(address), partitions);
      if (addresses[partition] == null) {
        addresses[partition] = address.toBytes();
        found++;
      }
    }
  }

  /** The one by which the engine divides groups. */
  private int hashOf(ByteSink group) {
    key.clear();
    BytesCodec.escape(group.array(), group.length(), key);
    return KeyHash.of(key.array(), key.length());
  }

  /** Takes pairs that an earlier stage has stored one by one. */
  public Shuffle.Relay relay() {
    ByteSink group = task.newSink();
    ByteSink order = task.newSink();
    ByteSink value = task.newSink();
    return new Shuffle.Relay() {
      @Override
      public void accept(ShuffleKey stored, byte[] bytes) {
        add(set(group, stored.group()), set(order, stored.order()), set(value, bytes));
      }

      @Override
      public void finish() {
        PairBlocks.this.finish();
      }
    };
  }

  private static ByteSink set(ByteSink sink, byte[] bytes) {
    sink.clear();
    sink.put(bytes, 0, bytes.length);
    return sink;
  }

  @Override
  public void add(ByteSink group, ByteSink order, ByteSink value) {
    int hash = hashOf(group);
    int partition = KeyHash.partition(hash, partitions);
    if (spreadsOrders && order.length() > 0) {
      hash ^= KeyHash.of(order.array(), order.length());
    }
    int index = partition * buckets + (int) ((Integer.toUnsignedLong(hash) * buckets) >>> 32);
    if (blocks[index] == null) {
      blocks[index] = Task.unboundedSink();
    }
    ByteSink block = blocks[index];
    put(group, 0, block);
    put(order, 0, block);
    ByteSink like = order.length() > 0 ? order : group;
    if (like.length() == value.length()
        && Arrays.equals(like.array(), 0, like.length(), value.array(), 0, value.length())) {
      block.put(0);
    } else {
      put(value, 1, block);
    }
    if (block.length() >= blockBytes - blockBytes / 16) {
      send(index);
    }
  }

  private static void put(ByteSink part, int added, ByteSink block) {
    int length = part.length() + added;
    block.put(Math.min(length, LONG_LENGTH));
    if (length >= LONG_LENGTH) {
      WholeNumbers.write(length, block);
    }
    block.put(part.array(), 0, part.length());
  }

  /** The engine takes a piece for one value, so it stays within {@code record.max-bytes}. */
  private void send(int index) {
    ByteSink block = blocks[index];
    byte bucket = (byte) (index % buckets);
    ShuffleKey to = new ShuffleKey(addresses[index / buckets], new byte[] {bucket});
    int from = 0;
    while (from < block.length()) {
      int length = Math.min(block.length() - from, mostBytes - HEADER);
      byte[] piece = new byte[HEADER + length];
      System.arraycopy(block.array(), from, piece, HEADER, length);
      from += length;
      piece[0] = bucket;
      piece[1] = (byte) (from < block.length() ? 1 : 0);
      task.emit(to, piece);
    }
    block.clear();
    if (block.array().length > 2 * blockBytes) { // large rows must not stay in every bucket
      blocks[index] = null;
    }
  }

  @Override
  public void finish() {
    for (int index = 0; index < blocks.length; index++) {
      if (blocks[index] != null) {
        send(index);
      }
    }
  }

  /** Reads the pieces that have reached one reduce task. */
  static void read(Iterator<byte[]> pieces, Reader reader, Task task) {
    ByteSink block = Task.unboundedSink();
    Byte bucket = null;
    while (pieces.hasNext()) {
      byte[] piece = pieces.next();
      if (bucket != null && bucket != piece[0]) {
        reader.endOfBucket();
      }
      bucket = piece[0];
      block.put(piece, HEADER, piece.length - HEADER);
      if (piece[1] == 0) {
        read(block, reader);
        block.clear();
        task.alive();
      }
    }
    reader.endOfBucket();
  }

  private static void read(ByteSink block, Reader reader) {
    byte[] bytes = block.array();
    ByteSource in = new ByteSource();
    ByteSource group = new ByteSource();
    ByteSource order = new ByteSource();
    ByteSource value = new ByteSource();
    in.set(bytes, 0, block.length());
    while (in.remaining() > 0) {
      take(length(in), in, group);
      take(length(in), in, order);
      int length = length(in);
      if (length > 0) {
        take(length - 1, in, value);
      } else {
        ByteSource like = order.remaining() > 0 ? order : group;
        value.set(bytes, like.advance(0), like.remaining());
      }
      reader.pair(group, order, value);
    }
  }

  private static int length(ByteSource in) {
    int first = in.next();
    return first < LONG_LENGTH ? first : (int) WholeNumbers.read(in);
  }

  private static void take(int length, ByteSource in, ByteSource part) {
    part.set(in.array(), in.advance(length), length);
  }
}
