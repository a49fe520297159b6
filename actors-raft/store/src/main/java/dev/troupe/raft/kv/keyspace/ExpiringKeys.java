package dev.troupe.raft.kv.keyspace;

import dev.troupe.raft.kv.Slots;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.apache.pekko.annotation.InternalApi;

/** How many keys have a deadline, by blocks of slots. One thread counts, and any may read. */
@InternalApi
public final class ExpiringKeys {
  /** As many as a shard has. */
  public static final int BLOCK = 256;

  private final AtomicLongArray counts = new AtomicLongArray(Slots.COUNT / BLOCK);

  void add(int slot, int more) {
    counts.setRelease(slot / BLOCK, counts.getPlain(slot / BLOCK) + more);
  }

  void clear() {
    IntStream.range(0, counts.length()).forEach(block -> counts.setRelease(block, 0));
  }

  /** Of the blocks whose first slot is wanted. */
  public long in(IntPredicate slots) {
    return sum(slots, counts::get);
  }

  public void addTo(long[] byBlock) {
    Arrays.setAll(byBlock, block -> byBlock[block] + counts.get(block));
  }

  public static long sum(IntPredicate slots, IntToLongFunction ofBlock) {
    return IntStream.range(0, Slots.COUNT / BLOCK)
        .filter(block -> slots.test(block * BLOCK))
        .mapToLong(ofBlock)
        .sum();
  }
}
