package dev.troupe.raft.script;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/**
 * Measures the values that a script can still reach, as the mark phase of a collector would. A
 * string counts at each reference, because JVMs differ in which strings they share.
 */
final class LiveValues {
  /** A value or frame that refers to values. It is equal only to itself. */
  interface Holder {
    void showTo(LiveValues live);
  }

  private static final int HOLDER_BYTES = 96;
  private static final int REFERENCE_BYTES = 8;
  private static final int NUMBER_BYTES = 24;
  private static final int STEPS_PER_HOLDER = 16;

  private final Budget budget;
  private final Set<Object> seen = new HashSet<>();
  private final Deque<Holder> unvisited = new ArrayDeque<>();
  private long bytes;

  LiveValues(Budget budget) {
    this.budget = budget;
  }

  void add(Object value) {
    budget.steps(1);
    bytes += REFERENCE_BYTES;
    if (value instanceof String text) {
      bytes += Budget.STRING_OVERHEAD + text.length();
    } else if (value instanceof Double) {
      bytes += NUMBER_BYTES;
    } else if (value instanceof Holder holder && seen.add(holder)) {
      budget.steps(STEPS_PER_HOLDER);
      bytes += HOLDER_BYTES;
      unvisited.add(holder);
    }
  }

  void addAll(Object[] values) {
    for (Object value : values) {
      add(value);
    }
  }

  /** A frame and its closures share these. */
  void addRegisters(Object[] registers) {
    if (seen.add(registers)) {
      addAll(registers);
    }
  }

  void addBytes(long more) {
    bytes += more;
  }

  /** The size of all that was added, and of all that it refers to. */
  long measure() {
    while (!unvisited.isEmpty()) {
      unvisited.remove().showTo(this);
    }
    return bytes;
  }
}
