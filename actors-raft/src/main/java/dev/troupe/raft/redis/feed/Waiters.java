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
  private record Wanted(ValueType type, ByteBuffer key) {}

  private static final List<ValueType> TYPES =
      List.of(ValueType.LIST, ValueType.ZSET, ValueType.STREAM);

  private final Map<Wanted, Set<Waiter>> queues = new LinkedHashMap<>();

  boolean isEmpty() {
    return queues.isEmpty();
  }

  private static Wanted wanted(Waiter waiter, byte[] key) {
    return new Wanted(waiter.command.type(), ByteBuffer.wrap(key));
  }

  void add(Waiter waiter) {
    waiter
        .command
        .keys()
        .forEach(
            key ->
                queues
                    .computeIfAbsent(wanted(waiter, key), any -> new LinkedHashSet<>())
                    .add(waiter));
  }

  /** The next in each queue takes over, since a list that has more items gives no further hint. */
  void remove(Waiter waiter) {
    for (byte[] key : waiter.command.keys()) {
      Wanted wanted = wanted(waiter, key);
      queues.computeIfPresent(
          wanted, (same, queue) -> queue.remove(waiter) && queue.isEmpty() ? null : queue);
      if (waiter.command.consumes()) {
        wake(wanted);
      }
    }
  }

  /** True if fewer than so many older waiters want the key. */
  boolean isAmongFirst(long count, Waiter waiter, byte[] key) {
    return queues.get(wanted(waiter, key)).stream().limit(count).anyMatch(waiter::equals);
  }

  /** Lets the oldest so many look, if they are not doing so. */
  void offer(long count, Waiter finder, byte[] key) {
    queues.get(wanted(finder, key)).stream()
        .limit(count)
        .filter(Waiter::isIdle)
        .toList()
        .forEach(Waiter::wake);
  }

  void wake(byte[] key) {
    if (!queues.isEmpty()) {
      TYPES.forEach(type -> wake(new Wanted(type, ByteBuffer.wrap(key))));
    }
  }

  void wakeAll() {
    List.copyOf(queues.keySet()).forEach(this::wake);
  }

  /** Every reader of a stream gets an entry; of the others the oldest finds out for all. */
  private void wake(Wanted wanted) {
    queues.getOrDefault(wanted, Set.of()).stream()
        .limit(wanted.type() == ValueType.STREAM ? Long.MAX_VALUE : 1)
        .toList()
        .forEach(Waiter::wake);
  }
}
