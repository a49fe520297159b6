package dev.troupe.journal.plugin;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Sequence numbers that an actor leaves out with reason: Pekko goes on counting after a rejected
 * event, and after a snapshot that is ahead of the journal. The next write says how many, so that
 * every other gap can be refused. Any thread may call.
 */
final class SkippedNumbers {
  /** An actor that is forgotten here fails its next write, and recovers. */
  private static final int MOST = 65_536;

  private record Range(long first, long last) {}

  private final Map<String, Range> ranges = new LinkedHashMap<>();

  synchronized void add(String persistenceId, long first, long last) {
    ranges.put(persistenceId, new Range(first - before(persistenceId, first), last));
    if (ranges.size() > MOST) {
      ranges.remove(ranges.keySet().iterator().next());
    }
  }

  /** How many numbers right before this one are left out. */
  synchronized long before(String persistenceId, long sequence) {
    Range range = ranges.get(persistenceId);
    return range != null && range.last() == sequence - 1 ? sequence - range.first() : 0;
  }

  synchronized void forget(String persistenceId) {
    ranges.remove(persistenceId);
  }
}
