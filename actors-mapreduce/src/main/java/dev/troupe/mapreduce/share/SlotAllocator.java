package dev.troupe.mapreduce.share;

import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.share.FairShareRules.Usage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Offers each worker's free slots to the running jobs. Only a coordinator knows whether its job can
 * use a node, so it may decline, and the slots go to the next job.
 */
public final class SlotAllocator {

  /** A worker's slots in one of its reports: how many are free, and the job in each of the rest. */
  public record Slots(String node, long incarnation, long report, int free, List<String> holders) {}

  private record Worker(Slots slots, long heard, long unchangedSince, Set<String> declined) {}

  private final long offerNanos;
  private final long timeoutNanos;

  /** The longest silent first. */
  private final Map<String, Worker> workers = new LinkedHashMap<>();

  private final Map<String, Integer> held = new HashMap<>();

  /** The running jobs, with their slot time since a job last began or ended. */
  private final Map<String, Double> slotNanos = new TreeMap<>();

  private long chargedUntil;

  /**
   * @param offerTime after which unused slots are open to all, so that a coordinator which does not
   *     answer cannot stop the others
   */
  public SlotAllocator(Duration offerTime, Duration workerTimeout) {
    this.offerNanos = offerTime.toNanos();
    this.timeoutNanos = workerTimeout.toNanos();
  }

  /** Sets the running jobs, and returns the offers that replace the earlier ones. */
  public List<Offer> share(Collection<String> jobs, long now) {
    if (slotNanos.keySet().equals(Set.copyOf(jobs))) {
      return List.of();
    }
    slotNanos.clear();
    jobs.forEach(job -> slotNanos.put(job, 0.0));
    chargedUntil = now;
    return workers.keySet().stream().flatMap(node -> offers(node).stream()).toList();
  }

  /** Takes a report, and returns an offer for each job; none if a later report has overtaken it. */
  public List<Offer> take(Slots slots, long now) {
    Worker before = workers.get(slots.node());
    long unchangedSince = now;
    if (before != null && before.slots().incarnation() == slots.incarnation()) {
      if (before.slots().report() >= slots.report()) {
        return List.of();
      } else if (before.slots().free() == slots.free()) {
        unchangedSince = before.unchangedSince();
      }
    }
    double passed = (double) (now - chargedUntil);
    slotNanos.replaceAll((job, used) -> used + passed * held.getOrDefault(job, 0));
    chargedUntil = now;
    if (before != null) {
      forget(before);
    }
    workers.values().stream()
        .takeWhile(worker -> now - worker.heard() >= timeoutNanos)
        .toList()
        .forEach(this::forget);
    workers.put(slots.node(), new Worker(slots, now, unchangedSince, new HashSet<>()));
    slots.holders().forEach(job -> held.merge(job, 1, Integer::sum));
    return offers(slots.node());
  }

  private void forget(Worker worker) {
    workers.remove(worker.slots().node());
    for (String job : worker.slots().holders()) {
      held.computeIfPresent(job, (same, slots) -> slots == 1 ? null : slots - 1);
    }
  }

  /** Returns the offers that pass the slots on. */
  public List<Offer> decline(Offer offer) {
    Worker worker = workers.get(offer.node());
    if (worker == null || worker.slots().report() != offer.report()) {
      return List.of();
    }
    worker.declined().add(offer.job());
    return offers(offer.node()).stream()
        .filter(next -> next.slots() > 0 || next.job().equals(offer.job()))
        .toList();
  }

  private List<Offer> offers(String node) {
    Worker worker = workers.get(node);
    List<Usage> all = new ArrayList<>();
    slotNanos.forEach(
        (job, used) ->
            all.add(new Usage(JobOwner.of(job).orElse(""), job, held.getOrDefault(job, 0), used)));
    List<Usage> candidates =
        all.stream().filter(one -> !worker.declined().contains(one.job())).toList();
    int jobs = slotNanos.size();
    int free = worker.slots().free();
    boolean reserved =
        jobs > 1 && !candidates.isEmpty() && worker.heard() - worker.unchangedSince() < offerNanos;
    Map<String, Integer> given = FairShareRules.divide(free, all, candidates);
    List<Offer> offers = new ArrayList<>();
    for (String job : slotNanos.keySet()) {
      int slots = reserved ? given.getOrDefault(job, 0) : free;
      offers.add(new Offer(job, node, worker.slots().report(), slots, jobs, reserved));
    }
    return offers;
  }
}
