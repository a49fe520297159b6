package dev.troupe.aurora.engine;

import static dev.troupe.aurora.volume.Volume.PAGE_BYTES;

import dev.troupe.aurora.scratch.Scratch;
import dev.troupe.aurora.scratch.ScratchFile;
import java.util.BitSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** The blocks that a transaction has written: on the heap up to a limit, and then in a file. */
final class DirtyBlocks {
  private final NavigableMap<Long, byte[]> onHeap = new TreeMap<>();
  private final BitSet spilled = new BitSet();
  private final ScratchFile file;
  private final long maxOnHeap;
  private long spilledCount;

  DirtyBlocks(Scratch scratch, long maxOnHeap) {
    this.file = new ScratchFile(scratch);
    this.maxOnHeap = maxOnHeap;
  }

  long count() {
    return onHeap.size() + spilledCount;
  }

  boolean hasSpilled() {
    return file.size() > 0;
  }

  /** Null if it was not written. */
  byte[] get(long number) {
    if (number >= spilled.length() || !spilled.get((int) number)) {
      return onHeap.get(number);
    }
    byte[] block = new byte[PAGE_BYTES];
    file.read(number * PAGE_BYTES, block, PAGE_BYTES);
    return block;
  }

  void put(long number, byte[] block) {
    onHeap.put(number, block);
    while (onHeap.size() > (hasSpilled() ? 0 : maxOnHeap)) {
      Map.Entry<Long, byte[]> first = onHeap.pollFirstEntry();
      int index = Math.toIntExact(first.getKey());
      file.write(first.getKey() * PAGE_BYTES, first.getValue());
      spilledCount += spilled.get(index) ? 0 : 1;
      spilled.set(index);
    }
  }

  /** In ascending order. */
  LongStream numbers() {
    return hasSpilled()
        ? spilled.stream().asLongStream()
        : onHeap.keySet().stream().mapToLong(Long::longValue);
  }

  void removeFrom(long number) {
    onHeap.tailMap(number, true).clear();
    spilled.clear((int) Math.min(number, spilled.length()), spilled.length());
    spilledCount = spilled.cardinality();
  }

  void clear() {
    onHeap.clear();
    spilled.clear();
    spilledCount = 0;
    file.clear();
  }
}
