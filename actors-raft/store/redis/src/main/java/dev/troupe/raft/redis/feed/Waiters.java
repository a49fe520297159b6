package dev.troupe.raft.redis.feed;

import dev.troupe.raft.kv.value.ValueType;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The blocked clients of a node, by key and oldest first. */
final class Waiters {
  /** The waiters for a key that compete for its elements. Each consumer group has its own. */
  private record Kind(ValueType type, String group) {
    static Kind of(Waiter waiter) {
      return new Kind(waiter.command.type(), waiter.command.group());
    }
  }

  private final Map<ByteBuffer, Map<Kind, Set<Waiter>>> queues = new LinkedHashMap<>();

  boolean isEmpty() {
    return queues.isEmpty();
  }

  private Set<Waiter> queue(Waiter waiter, byte[] key) {
    return queues
        .getOrDefault(ByteBuffer.wrap(key), Map.of())
        .getOrDefault(Kind.of(waiter), Set.of());
  }

  void add(Waiter waiter) {
    for (byte[] key : waiter.command.keys()) {
      queues
          .computeIfAbsent(ByteBuffer.wrap(key), any -> new LinkedHashMap<>())
          .computeIfAbsent(Kind.of(waiter), any -> new LinkedHashSet<>())
          .add(waiter);
    }
  }

  /** The next in each queue takes over, since a list that has more items gives no further hint. */
  void remove(Waiter waiter) {
    for (byte[] key : waiter.command.keys()) {
      queues.computeIfPresent(ByteBuffer.wrap(key), (same, kinds) -> without(waiter, kinds));
      if (waiter.command.consumes()) {
        wake(queue(waiter, key));
      }
    }
  }

  /** Null if nobody is left. */
  private static Map<Kind, Set<Waiter>> without(Waiter waiter, Map<Kind, Set<Waiter>> kinds) {
    kinds.computeIfPresent(
        Kind.of(waiter), (same, queue) -> queue.remove(waiter) && queue.isEmpty() ? null : queue);
    return kinds.isEmpty() ? null : kinds;
  }

  /** True if fewer than so many older waiters want the key. */
  boolean isAmongFirst(long count, Waiter waiter, byte[] key) {
    return queue(waiter, key).stream().limit(count).anyMatch(waiter::equals);
  }

  /** Lets the oldest so many look, if they are not doing so. */
  void offer(long count, Waiter finder, byte[] key) {
    queue(finder, key).stream().limit(count).filter(Waiter::isIdle).toList().forEach(Waiter::wake);
  }

  void wakeAll() {
    List.copyOf(queues.keySet()).forEach(this::wake);
  }

  void wake(byte[] key) {
    if (!queues.isEmpty()) {
      wake(ByteBuffer.wrap(key));
    }
  }

  private void wake(ByteBuffer key) {
    List.copyOf(queues.getOrDefault(key, Map.of()).values()).forEach(Waiters::wake);
  }

  /** Every plain reader of a stream gets an entry; of the others the oldest finds out for all. */
  private static void wake(Set<Waiter> queue) {
    boolean compete = !queue.isEmpty() && queue.iterator().next().command.consumes();
    queue.stream().limit(compete ? 1 : Long.MAX_VALUE).toList().forEach(Waiter::wake);
  }
}
