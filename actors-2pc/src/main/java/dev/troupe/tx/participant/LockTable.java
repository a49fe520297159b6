package dev.troupe.tx.participant;

import dev.troupe.tx.TxId;
import dev.troupe.tx.protocol.KeyRange;
import dev.troupe.tx.protocol.TxMessage.Caller;
import dev.troupe.tx.protocol.TxMessage.Request;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The locks of one participant (§12.2): a key is free, {@link Shared} or {@link Exclusive}, and
 * others are {@link Waiting} for it: the oldest transaction first, or in the order of their coming.
 */
final class LockTable {
  sealed interface Claim {}

  /** Covers keys that are not there, too, so that no phantom comes into the range. */
  record Shared(KeyRange range) implements Claim {}

  record Exclusive(NavigableSet<String> keys) implements Claim {
    static Exclusive of(Collection<String> keys) {
      return new Exclusive(new TreeSet<>(keys));
    }
  }

  record Waiting(TxId id, Claim claim, Request request) {}

  private final NavigableMap<String, TxId> writers = new TreeMap<>();
  private final Map<String, Set<TxId>> readers = new HashMap<>();
  private final Map<TxId, List<KeyRange>> rangeReaders = new HashMap<>();
  private final Map<TxId, Set<Claim>> held = new HashMap<>();
  private final Map<Caller, Waiting> byCaller = new HashMap<>();
  private final List<Waiting> queue = new ArrayList<>();
  private final boolean oldestFirst;

  /**
   * @param oldestFirst for wound-wait, where a younger one that got the lock would lose it at once
   */
  LockTable(boolean oldestFirst) {
    this.oldestFirst = oldestFirst;
  }

  /** False if that request waits already. */
  boolean enqueue(Waiting waiting) {
    if (byCaller.putIfAbsent(waiting.request().caller(), waiting) != null) {
      return false;
    }
    int place = queue.size();
    while (oldestFirst && place > 0 && queue.get(place - 1).id().compareTo(waiting.id()) > 0) {
      place--;
    }
    queue.add(place, waiting);
    return true;
  }

  List<Waiting> waiting() {
    return List.copyOf(queue);
  }

  boolean isWaiting(Waiting waiting) {
    return byCaller.containsKey(waiting.request().caller());
  }

  /** The others that hold what it wants; without any, the first that waits for that ahead of it. */
  SortedSet<TxId> blockers(Waiting asking) {
    SortedSet<TxId> blockers = holders(asking.claim());
    blockers.remove(asking.id());
    if (blockers.isEmpty()) {
      queue.stream()
          .takeWhile(earlier -> !earlier.request().caller().equals(asking.request().caller()))
          .filter(
              earlier ->
                  !earlier.id().equals(asking.id()) && conflict(earlier.claim(), asking.claim()))
          .findFirst()
          // An upgrade goes before those that wait for its own lock anyway.
          .filter(first -> !holders(first.claim()).contains(asking.id()))
          .ifPresent(first -> blockers.add(first.id()));
    }
    return blockers;
  }

  /** Those whose locks are in the way of a claim. */
  SortedSet<TxId> holders(Claim claim) {
    if (claim instanceof Shared shared) {
      return new TreeSet<>(shared.range().in(writers).values());
    }
    NavigableSet<String> keys = ((Exclusive) claim).keys();
    SortedSet<TxId> holders = new TreeSet<>();
    for (String key : keys) {
      Optional.ofNullable(writers.get(key)).ifPresent(writer -> holders.add(writer));
      holders.addAll(readers.getOrDefault(key, Set.of()));
    }
    rangeReaders.forEach(
        (id, ranges) -> {
          if (ranges.stream().anyMatch(range -> range.hasAny(keys))) {
            holders.add(id);
          }
        });
    return holders;
  }

  private static boolean conflict(Claim one, Claim other) {
    if (one instanceof Exclusive write) {
      return other instanceof Shared read
          ? read.range().hasAny(write.keys())
          : !Collections.disjoint(write.keys(), ((Exclusive) other).keys());
    }
    return other instanceof Exclusive && conflict(other, one);
  }

  void grant(Waiting waiting) {
    dequeue(waiting);
    hold(waiting.id(), waiting.claim());
  }

  private void dequeue(Waiting waiting) {
    queue.remove(byCaller.remove(waiting.request().caller()));
  }

  void hold(TxId id, Claim claim) {
    if (!held.computeIfAbsent(id, any -> new HashSet<>()).add(claim)) {
      return;
    }
    if (claim instanceof Exclusive write) {
      write.keys().forEach(key -> writers.put(key, id));
    } else if (claim instanceof Shared read && read.range().isOneKey()) {
      readers.computeIfAbsent(read.range().from(), key -> new HashSet<>()).add(id);
    } else {
      rangeReaders.computeIfAbsent(id, any -> new ArrayList<>()).add(((Shared) claim).range());
    }
  }

  boolean holdsAny(TxId id) {
    return held.containsKey(id);
  }

  /** Takes a transaction's requests out of the queue, and returns them. */
  List<Waiting> withdraw(TxId id) {
    List<Waiting> own = queue.stream().filter(waiting -> waiting.id().equals(id)).toList();
    own.forEach(this::dequeue);
    return own;
  }

  /** All at once, at the transaction's end: the locking is strict. */
  void release(TxId id) {
    rangeReaders.remove(id);
    for (Claim claim : Objects.requireNonNullElse(held.remove(id), Set.<Claim>of())) {
      if (claim instanceof Exclusive write) {
        write.keys().forEach(writers::remove);
      } else {
        readers.computeIfPresent(
            ((Shared) claim).range().from(),
            (key, ids) -> ids.remove(id) && ids.isEmpty() ? null : ids);
      }
    }
  }
}
