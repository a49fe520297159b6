package dev.troupe.mapreduce.share;

import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.task.AttemptId;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds an attempt that must give up its slot. Slots change hands only when tasks end, so one
 * user's tasks that hang would keep all others waiting until their time limit. As little work as
 * possible is lost: a slot is taken only for a user who has none, and never a user's last one.
 */
public final class Preemption {

  /** An attempt that holds a slot, or a reduce task that has its input and waits for one. */
  public record Claim(AttemptId attempt, String node, boolean holds) {
    String job() {
      return attempt.job();
    }

    Optional<String> owner() {
      return JobOwner.of(job());
    }
  }

  private final long timeoutNanos;
  private final Map<Optional<String>, Long> waitingSince = new LinkedHashMap<>();

  /** With a timeout of zero no slot is ever taken. */
  public Preemption(Duration timeout) {
    this.timeoutNanos = timeout.toNanos();
  }

  /**
   * Attempts of one job, of which the youngest is to stop now; mostly none.
   *
   * @param unfinished the jobs that have tasks left
   * @param findsFreeSlot whether some worker has a free slot and space for a job
   */
  public List<AttemptId> check(
      List<Claim> claims,
      Collection<String> unfinished,
      Predicate<String> findsFreeSlot,
      long now) {
    List<Claim> holders = claims.stream().filter(Claim::holds).toList();
    List<Claim> queued = claims.stream().filter(claim -> !claim.holds()).toList();
    Set<Optional<String>> served = holders.stream().map(Claim::owner).collect(Collectors.toSet());
    // A job that leaves a free slot unused waits for something else, such as its shuffle.
    List<Optional<String>> waiting =
        Stream.concat(
                unfinished.stream().filter(findsFreeSlot.negate()), queued.stream().map(Claim::job))
            .map(JobOwner::of)
            .filter(owner -> !served.contains(owner))
            .distinct()
            .toList();
    waitingSince.keySet().retainAll(waiting);
    waiting.forEach(owner -> waitingSince.putIfAbsent(owner, now));
    List<Optional<String>> overdue =
        waiting.stream()
            .filter(owner -> timeoutNanos > 0 && now - waitingSince.get(owner) >= timeoutNanos)
            .toList();
    for (Optional<String> owner : overdue) {
      List<Claim> hers = queued.stream().filter(claim -> claim.owner().equals(owner)).toList();
      List<AttemptId> losers = makeSpace(holders, hers, findsFreeSlot);
      if (!losers.isEmpty()) {
        waitingSince.replaceAll((all, since) -> now);
        return losers;
      }
    }
    return List.of();
  }

  /**
   * A reduce task can use a slot only where its input is. If none can be taken there, but one is to
   * be had elsewhere, the task itself gives way and starts again.
   */
  private static List<AttemptId> makeSpace(
      List<Claim> holders, List<Claim> queued, Predicate<String> findsFreeSlot) {
    List<AttemptId> anywhere = losers(holders, node -> true);
    if (queued.isEmpty()) {
      return anywhere;
    }
    Set<String> nodes = queued.stream().map(Claim::node).collect(Collectors.toSet());
    List<AttemptId> there = losers(holders, nodes::contains);
    boolean moves =
        there.isEmpty() && (!anywhere.isEmpty() || findsFreeSlot.test(queued.get(0).job()));
    return moves ? List.of(queued.get(0).attempt()) : there;
  }

  /** Those of the largest job of the user with most slots. An administrator loses none. */
  private static List<AttemptId> losers(List<Claim> holders, Predicate<String> onNode) {
    Map<Optional<String>, Long> byOwner =
        holders.stream().collect(Collectors.groupingBy(Claim::owner, Collectors.counting()));
    Map<String, Long> byJob =
        holders.stream().collect(Collectors.groupingBy(Claim::job, Collectors.counting()));
    List<Claim> spare =
        holders.stream()
            .filter(claim -> claim.owner().isPresent() && byOwner.get(claim.owner()) > 1)
            .filter(claim -> onNode.test(claim.node()))
            .toList();
    // Ties always go the same way, so that the same attempts are spared each time.
    Optional<String> job =
        spare.stream()
            .max(
                Comparator.<Claim>comparingLong(claim -> byOwner.get(claim.owner()))
                    .thenComparingLong(claim -> byJob.get(claim.job()))
                    .thenComparing(Claim::job))
            .map(Claim::job);
    return spare.stream()
        .filter(claim -> job.equals(Optional.of(claim.job())))
        .map(Claim::attempt)
        .toList();
  }
}
