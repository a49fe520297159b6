package dev.troupe.shards.router;

import dev.troupe.shards.TransactionId;
import dev.troupe.shards.protocol.ShardMessage.Forget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decisions that may be forgotten. That goes with the next decision, and costs no round of its own.
 */
final class Acknowledged {
  private final GroupCalls calls;
  private final Map<String, List<TransactionId>> byCoordinator = new TreeMap<>();

  /** Coordinators that have had no decision since the last tick. */
  private final Set<String> idle = new TreeSet<>();

  Acknowledged(GroupCalls calls) {
    this.calls = calls;
  }

  void add(TransactionId id, String coordinator) {
    byCoordinator.computeIfAbsent(coordinator, any -> new ArrayList<>()).add(id);
  }

  void send(String coordinator) {
    idle.remove(coordinator);
    List<TransactionId> ids = byCoordinator.remove(coordinator);
    if (ids != null) {
      ids.forEach(id -> calls.tell(coordinator, new Forget(id)));
    }
  }

  /** At each tick. */
  void sendOverdue() {
    List.copyOf(idle).forEach(this::send);
    idle.addAll(byCoordinator.keySet());
  }

  boolean isEmpty() {
    return byCoordinator.isEmpty();
  }
}
