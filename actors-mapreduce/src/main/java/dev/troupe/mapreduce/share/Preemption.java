package dev.troupe.mapreduce.share;

import dev.troupe.mapreduce.owner.JobOwner;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.pekko.annotation.InternalApi;

/**
 * Finds a job that must give up a slot. Slots change hands only when tasks end, so one user's tasks
 * that hang would keep all others waiting until their time limit. As little work as possible is
 * lost: a slot is taken only for a user who has none, and never a user's last one.
 */
@InternalApi
public final class Preemption {

  private final long patienceNanos;
  private final Map<Optional<String>, Long> waitingSince = new HashMap<>();

  /** With a patience of zero no slot is ever taken. */
  public Preemption(Duration patience) {
    this.patienceNanos = patience.toNanos();
  }

  /**
   * The job whose youngest attempt is to stop now. An administrator's never is.
   *
   * @param held how many slots each job has
   * @param needy the jobs that have tasks left, and find no free slot
   */
  public Optional<String> check(Map<String, Integer> held, Collection<String> needy, long now) {
    Map<Optional<String>, Integer> byOwner = new HashMap<>();
    held.forEach((job, slots) -> byOwner.merge(JobOwner.of(job), slots, Integer::sum));
    Set<Optional<String>> waiting =
        needy.stream()
            .map(JobOwner::of)
            .filter(owner -> !byOwner.containsKey(owner))
            .collect(Collectors.toSet());
    waitingSince.keySet().retainAll(waiting);
    waiting.forEach(owner -> waitingSince.putIfAbsent(owner, now));
    if (patienceNanos == 0
        || waitingSince.values().stream().noneMatch(since -> now - since >= patienceNanos)) {
      return Optional.empty();
    }
    waitingSince.replaceAll((owner, since) -> now);
    // Ties always go the same way, so that the same attempts are spared each time.
    return new TreeMap<>(held)
        .keySet().stream()
            .filter(job -> JobOwner.of(job).isPresent() && byOwner.get(JobOwner.of(job)) > 1)
            .max(
                Comparator.<String>comparingInt(job -> byOwner.get(JobOwner.of(job)))
                    .thenComparingInt(held::get));
  }
}
