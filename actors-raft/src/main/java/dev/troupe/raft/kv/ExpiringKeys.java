package dev.troupe.raft.kv;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** How many keys have a deadline, by blocks of slots. One thread counts, and any may read. */
final class ExpiringKeys {
  /** As many as a shard has. */
  private static final int BLOCK = 256;

  private final AtomicLongArray counts = new AtomicLongArray(Slots.COUNT / BLOCK);

  void add(int slot, int more) {
    counts.setRelease(slot / BLOCK, counts.getPlain(slot / BLOCK) + more);
  }

  void clear() {
    IntStream.range(0, counts.length()).forEach(block -> counts.setRelease(block, 0));
  }

  /** Of the blocks whose first slot is wanted. */
  long in(IntPredicate slots) {
    return IntStream.range(0, counts.length())
        .filter(block -> slots.test(block * BLOCK))
        .mapToLong(counts::get)
        .sum();
  }
}
