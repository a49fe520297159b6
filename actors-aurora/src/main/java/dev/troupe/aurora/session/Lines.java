package dev.troupe.aurora.session;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/** A queue with a line for each user, which are served round-robin. */
final class Lines<T> {
  /** None is empty. */
  private final Map<String, Deque<T>> byUser = new LinkedHashMap<>();

  private String lastServed;

  /** The user's turn has begun, so all who come during it are ahead of her next one. */
  void served(String user) {
    lastServed = user;
  }

  /** All waiters whose user is null share a line. */
  void add(String user, T waiter) {
    byUser.computeIfAbsent(user, first -> new ArrayDeque<>()).add(waiter);
  }

  /** Null if nobody waits. */
  T poll() {
    if (byUser.isEmpty()) {
      return null;
    }
    if (byUser.containsKey(lastServed)) {
      byUser.put(lastServed, byUser.remove(lastServed));
    }
    lastServed = byUser.keySet().iterator().next();
    T next = byUser.get(lastServed).remove();
    if (byUser.get(lastServed).isEmpty()) {
      byUser.remove(lastServed);
    }
    return next;
  }

  int size() {
    return byUser.values().stream().mapToInt(Deque::size).sum();
  }

  void removeIf(Predicate<T> gone) {
    byUser.values().forEach(line -> line.removeIf(gone));
    byUser.values().removeIf(Deque::isEmpty);
  }
}
