package dev.troupe.shards;

import dev.troupe.shards.ShardMessage.Forget;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Decisions that may be forgotten. That goes with the next decision, and costs no round of its own.
 */
final class Acknowledged {
  private final GroupCalls calls;
  private final Map<TransactionId, String> coordinators = new LinkedHashMap<>();

  Acknowledged(GroupCalls calls) {
    this.calls = calls;
  }

  void add(TransactionId id, String coordinator) {
    coordinators.put(id, coordinator);
  }

  void send() {
    coordinators.forEach((id, group) -> calls.tell(group, new Forget(id)));
    coordinators.clear();
  }

  boolean isEmpty() {
    return coordinators.isEmpty();
  }
}
