package dev.troupe.shards.group;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.shards.Shards;
import dev.troupe.shards.TransactionId;
import dev.troupe.shards.protocol.RowKey;
import dev.troupe.shards.protocol.ShardMessage.Prepare;
import dev.troupe.shards.protocol.ShardMessage.Scope;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The transactions of one group in the order of their coming. One has its locks when none before it
 * wants the same key. All wait for the groups in one order, so none waits in a circle. A router
 * gathers its jobs into few transactions, so the queue is short.
 */
public final class LockQueue {

  /** {@code version} is the group's when the transaction came. */
  public record Lock(Prepare request, long sinceMillis, long version) implements KryoMessage {
    boolean isOverdue(long nowMillis) {
      return sinceMillis + request.patienceMillis() <= nowMillis;
    }
  }

  private record Queued(Lock lock, Set<RowKey> keys, long shards) {
    long wholeShards() {
      return lock.request().scope().wholeShards();
    }

    boolean covers(Collection<RowKey> others, long ofShards) {
      return (wholeShards() & ofShards) != 0
          || ((shards & ofShards) != 0 && others.stream().anyMatch(keys::contains));
    }
  }

  private final Map<TransactionId, Queued> queue = new LinkedHashMap<>();

  static long shardsOf(Scope scope) {
    long shards = scope.wholeShards();
    for (RowKey key : scope.keys()) {
      shards |= Shards.bit(key.shard());
    }
    return shards;
  }

  void add(Lock lock) {
    Scope scope = lock.request().scope();
    queue.put(lock.request().id(), new Queued(lock, new HashSet<>(scope.keys()), shardsOf(scope)));
  }

  boolean has(TransactionId id) {
    return queue.containsKey(id);
  }

  Prepare request(TransactionId id) {
    return queue.get(id).lock().request();
  }

  boolean isOverdue(TransactionId id, long nowMillis) {
    return queue.get(id).lock().isOverdue(nowMillis);
  }

  boolean isGranted(TransactionId id) {
    Queued own = queue.get(id);
    return queue.values().stream()
        .takeWhile(earlier -> !earlier.lock().request().id().equals(id))
        .noneMatch(
            earlier ->
                earlier.covers(own.keys(), own.shards())
                    || (own.wholeShards() & earlier.shards()) != 0);
  }

  Optional<Lock> release(TransactionId id) {
    return Optional.ofNullable(queue.remove(id)).map(Queued::lock);
  }

  boolean coversAny(Collection<RowKey> keys, long shards) {
    return !queue.isEmpty()
        && queue.values().stream().anyMatch(queued -> queued.covers(keys, shards));
  }

  /** True if a transaction wants a key of these slots by name. */
  boolean coversAnyIn(Set<Integer> slots) {
    return !slots.isEmpty()
        && queue.values().stream()
            .flatMap(queued -> queued.keys().stream())
            .anyMatch(key -> key.isIn(slots));
  }

  /** One that still waits for the key has not read it. */
  boolean isHeld(RowKey key) {
    return queue.values().stream()
        .filter(queued -> queued.covers(List.of(key), Shards.bit(key.shard())))
        .anyMatch(queued -> isGranted(queued.lock().request().id()));
  }

  boolean touches(int shard) {
    return queue.values().stream().anyMatch(queued -> Shards.has(queued.shards(), shard));
  }

  List<Lock> all() {
    return queue.values().stream().map(Queued::lock).toList();
  }
}
