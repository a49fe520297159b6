package dev.troupe.tx.participant;

import dev.troupe.tx.protocol.KeyRange;
import dev.troupe.tx.protocol.Sizes;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.pcollections.TreePMap;

/**
 * The values that recent commits have replaced, for snapshots and for optimistic validation. They
 * are in memory alone: a transaction that needs one that is gone begins anew.
 */
final class OldVersions {
  private static final int HEAP_OVERHEAD = 160;

  /** {@code change} counts this participant's writes; {@code until} is the writer's timestamp. */
  private record Old(String key, byte[] value, long change, long until) {
    long bytes() {
      return HEAP_OVERHEAD + Sizes.of(key, value);
    }
  }

  private final NavigableMap<String, ArrayDeque<Old>> byKey = new TreeMap<>();
  private final ArrayDeque<Old> oldestFirst = new ArrayDeque<>();
  private final long maxBytes;
  private long bytes;
  private long changes;
  private long horizon;

  /** Nothing is known of the time before {@code horizon}. */
  OldVersions(long horizon, long maxBytes) {
    this.horizon = horizon;
    this.maxBytes = maxBytes;
  }

  /** The version of all that is read now. */
  long version() {
    return changes;
  }

  void replaced(String key, byte[] value, long timestamp) {
    Old old = new Old(key, value, ++changes, timestamp);
    byKey.computeIfAbsent(key, any -> new ArrayDeque<>(1)).add(old);
    oldestFirst.add(old);
    bytes += old.bytes();
    while (bytes > maxBytes) {
      Old gone = oldestFirst.remove();
      bytes -= gone.bytes();
      horizon = Math.max(horizon, gone.until());
      byKey.get(gone.key()).remove();
      byKey.computeIfPresent(gone.key(), (any, left) -> left.isEmpty() ? null : left);
    }
  }

  boolean mayHaveChanged(KeyRange range, long since) {
    return since < changes - oldestFirst.size()
        || range.in(byKey).values().stream().anyMatch(all -> all.getLast().change() > since);
  }

  /** The rows as they were at a timestamp; empty if that is too long ago. */
  Optional<SortedMap<String, byte[]>> at(
      long timestamp, KeyRange range, TreePMap<String, byte[]> now) {
    if (timestamp < horizon) {
      return Optional.empty();
    }
    TreePMap<String, byte[]> then = now;
    for (ArrayDeque<Old> all : range.in(byKey).values()) {
      Iterator<Old> latestFirst = all.descendingIterator();
      Old old = latestFirst.next();
      while (old != null && old.until() > timestamp) {
        then = ParticipantState.with(then, old.key(), old.value());
        old = latestFirst.hasNext() ? latestFirst.next() : null;
      }
    }
    return Optional.of(range.in(then));
  }
}
