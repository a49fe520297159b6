package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.LogRecord;
import dev.troupe.frangipani.petal.Put;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongToIntFunction;
import java.util.stream.Collectors;

/**
 * The metadata that Petal has in the log, but not yet in place. Each record repeats them all, so a
 * replay needs only the last one.
 */
final class Unplaced {
  /** With a small file's data the record is then still a short block, which costs one sync. */
  static final int MAX_BYTES = 12 << 10;

  /** Well below the most, or the blocks of a busy directory would go in place at each sync. */
  private static final int KEPT_BYTES = 4 << 10;

  private final NavigableMap<Long, Put> byBlock = new TreeMap<>();

  /** Each replaces the older version of its block. */
  void add(List<Put> logged) {
    logged.forEach(put -> byBlock.put(put.block(), put));
  }

  void remove(List<Put> placed) {
    placed.forEach(put -> byBlock.remove(put.block()));
  }

  List<Put> all() {
    return List.copyOf(byBlock.values());
  }

  boolean isEmpty() {
    return byBlock.isEmpty();
  }

  Optional<byte[]> get(long block) {
    return Optional.ofNullable(byBlock.get(block)).map(Put::bytes);
  }

  /** A lock has the number of the first block that it covers. */
  boolean anyUnder(long lock) {
    Long first = byBlock.ceilingKey(lock);
    return first != null && Layout.lockOf(first) == lock;
  }

  /**
   * What must go in place now: the blocks under these locks, and enough others to keep the next
   * record small. A write costs the same for one block as for many, so it takes all of its
   * partition, and the fullest partitions go first.
   */
  List<Put> due(Set<Long> locks, LongToIntFunction partitionOf) {
    Map<Integer, List<Put>> byPartition =
        byBlock.values().stream()
            .collect(
                Collectors.groupingBy(
                    put -> partitionOf.applyAsInt(put.block()), TreeMap::new, Collectors.toList()));
    List<Put> due = new ArrayList<>();
    List<List<Put>> others = new ArrayList<>();
    for (List<Put> puts : byPartition.values()) {
      if (puts.stream().anyMatch(put -> locks.contains(Layout.lockOf(put.block())))) {
        due.addAll(puts);
      } else {
        others.add(puts);
      }
    }
    others.sort(Comparator.comparingLong(Unplaced::bytes));
    boolean tooMany = others.stream().mapToLong(Unplaced::bytes).sum() > MAX_BYTES;
    long kept = 0;
    for (List<Put> puts : others) {
      kept += bytes(puts);
      if (tooMany && kept > KEPT_BYTES) {
        due.addAll(puts);
      }
    }
    return due;
  }

  /** In a record. */
  static long bytes(Collection<Put> puts) {
    return puts.stream().mapToLong(put -> LogRecord.PUT_BYTES + put.bytes().length).sum();
  }
}
