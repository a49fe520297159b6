package dev.troupe.mapreduce.scratch;

import dev.troupe.mapreduce.owner.JobOwner;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Decides which job gives way when a worker's space is used up, and when. */
final class EvictionRules {
  /** More than the writes that are under way when tasks are suspended. */
  private static final long GROWTH = 8 << 20;

  /** Half of the default distance to the limit of stored data. */
  private static final long URGENT = 64 << 20;

  private static final Duration TO_DELETE = Duration.ofSeconds(10);

  /**
   * A lack of space, since its start or the last eviction.
   *
   * @param missing bytes
   * @param before each job's bytes at that time
   * @param now the bytes of each job that is not evicted
   * @param deleting the bytes that evicted jobs still have
   */
  record Shortage(
      long missing, Duration age, Map<String, Long> before, Map<String, Long> now, long deleting) {}

  private EvictionRules() {}

  /** The job to evict at this moment, which is the largest of the user who has the most. */
  static Optional<String> victim(Shortage shortage) {
    if (shortage.deleting() >= shortage.missing() && shortage.age().compareTo(TO_DELETE) < 0) {
      return Optional.empty();
    }
    Map<String, Long> held = new HashMap<>();
    shortage.now().forEach((job, bytes) -> held.merge(holder(job), bytes, Long::sum));
    return shortage.now().entrySet().stream()
        .max(
            Comparator.comparing((Map.Entry<String, Long> job) -> held.get(holder(job.getKey())))
                .thenComparing(Map.Entry::getValue))
        .filter(largest -> isDue(shortage, held.get(holder(largest.getKey()))))
        .map(Map.Entry::getKey);
  }

  /** Each job of an administrator stands alone. */
  private static String holder(String job) {
    return JobOwner.of(job).orElse(job);
  }

  private static boolean isDue(Shortage shortage, long bytes) {
    long grown =
        shortage.now().entrySet().stream()
            .mapToLong(job -> job.getValue() - shortage.before().getOrDefault(job.getKey(), 0L))
            .sum();
    return grown > GROWTH
        || Math.min(bytes, shortage.missing()) > URGENT
        || shortage.age().compareTo(delay(bytes)) >= 0;
  }

  /**
   * Nodes that share a disk do not know each other's jobs. The larger a job, the sooner its node
   * acts: at once for a TiB, and after 3 s for a MiB.
   */
  private static Duration delay(long bytes) {
    int halvings = Long.numberOfLeadingZeros(bytes) - Long.numberOfLeadingZeros(1L << 40);
    return Duration.ofMillis(150L * Math.min(halvings, 20));
  }

  /** The pause after which a writer of 4 GiB a second has not gone far beyond this space. */
  static Duration nextCheck(long space) {
    return Duration.ofMillis(Math.max(5, Math.min(space >> 22, 500)));
  }
}
