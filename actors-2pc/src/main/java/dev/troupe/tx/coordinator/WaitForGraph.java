package dev.troupe.tx.coordinator;

import dev.troupe.tx.Site;
import dev.troupe.tx.TxId;
import dev.troupe.tx.protocol.TxMessage.Waits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Who waits for whom, over all participants (§12.2). A part may be out of date, and show a circle
 * that is none any more: that costs an attempt, and no safety.
 */
final class WaitForGraph {
  private static final int TICKS_KEPT = 3;

  private record Part(Waits waits, long tick) {}

  private final Map<String, Part> parts = new TreeMap<>();
  private long tick;

  /** Names the youngest of each circle, with the participants at which it waits. */
  void update(Waits latest, BiConsumer<Site, TxId> victims) {
    parts.put(latest.participant().id(), new Part(latest, tick));
    NavigableMap<TxId, List<TxId>> edges = new TreeMap<>();
    for (Part part : parts.values()) {
      part.waits()
          .edges()
          .forEach((from, to) -> edges.computeIfAbsent(from, id -> new ArrayList<>()).addAll(to));
    }
    while (!edges.isEmpty()) {
      TxId youngest = edges.lastKey();
      if (reachesItself(youngest, edges)) {
        parts.values().stream()
            .map(Part::waits)
            .filter(part -> part.edges().containsKey(youngest))
            .forEach(part -> victims.accept(part.participant(), youngest));
      }
      edges.remove(youngest);
    }
  }

  private static boolean reachesItself(TxId id, Map<TxId, List<TxId>> edges) {
    Set<TxId> seen = new HashSet<>();
    ArrayDeque<TxId> next = new ArrayDeque<>(List.of(id));
    while (!next.isEmpty() && !seen.contains(id)) {
      edges.getOrDefault(next.remove(), List.of()).stream().filter(seen::add).forEach(next::add);
    }
    return seen.contains(id);
  }

  /** A participant at which nobody waits says nothing. */
  void age() {
    tick++;
    parts.values().removeIf(part -> tick - part.tick() >= TICKS_KEPT);
  }
}
