package dev.troupe.cluster.voters;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Tracks for how long a condition has held of each name without a break. Not thread-safe. */
final class Streaks {
  private final Duration limit;
  private final Map<String, Long> since = new HashMap<>();

  Streaks(Duration limit) {
    this.limit = limit;
  }

  /**
   * Takes the names of which it holds now, and returns those of which it has held for the limit.
   */
  Set<String> lasting(Set<String> names, long nanos) {
    since.keySet().retainAll(names);
    names.forEach(it -> since.putIfAbsent(it, nanos));
    return names.stream()
        .filter(it -> nanos - since.get(it) >= limit.toNanos())
        .collect(Collectors.toSet());
  }

  void end(String name) {
    since.remove(name);
  }
}
