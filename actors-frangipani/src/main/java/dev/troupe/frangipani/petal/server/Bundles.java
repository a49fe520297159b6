package dev.troupe.frangipani.petal.server;

import dev.troupe.frangipani.petal.Bundle;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/** Which parts of the latest {@link Bundle}s are still on their way to a server. */
final class Bundles {
  private static final int MAX = 256;

  private final IntPredicate isMember;

  /** The oldest first. */
  private final Map<Long, Set<Integer>> missing = new LinkedHashMap<>();

  Bundles(IntPredicate isMember) {
    this.isMember = isMember;
  }

  /** Notes the arrival of one part, and tells whether the server will get another. */
  boolean lacksMore(Bundle bundle, int partition) {
    Set<Integer> parts =
        missing.computeIfAbsent(bundle.id(), first -> new HashSet<>(bundle.partitions()));
    parts.removeIf(part -> part == partition || !isMember.test(part));
    if (parts.isEmpty()) {
      missing.remove(bundle.id());
    } else if (missing.size() > MAX) {
      missing.remove(missing.keySet().iterator().next());
    }
    return !parts.isEmpty();
  }
}
