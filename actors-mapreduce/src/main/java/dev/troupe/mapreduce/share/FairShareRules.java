package dev.troupe.mapreduce.share;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Decides which jobs get free slots, by max-min fairness: among users, then among their jobs. */
final class FairShareRules {

  /**
   * The slots that a job has in the whole cluster, and the slot time that it has used.
   *
   * @param user the job's owner; all administrators count as one
   */
  record Usage(String user, String job, int slots, double slotNanos) {}

  private FairShareRules() {}

  /**
   * Gives each slot to the user who has the fewest, and then to that user's job with the fewest.
   * Time decides a tie, so that a slot which cannot be divided does not stay with the job whose
   * tasks are longest.
   *
   * @param all the running jobs, which count for their users
   * @param jobs those of them that may use these slots
   */
  static Map<String, Integer> divide(int free, Collection<Usage> all, List<Usage> jobs) {
    Map<String, Integer> userSlots = new HashMap<>();
    Map<String, Double> userNanos = new HashMap<>();
    for (Usage job : all) {
      userSlots.merge(job.user(), job.slots(), Integer::sum);
      userNanos.merge(job.user(), job.slotNanos(), Double::sum);
    }
    Map<String, Integer> given = new HashMap<>();
    Comparator<Usage> neediest =
        Comparator.<Usage>comparingInt(job -> userSlots.get(job.user()))
            .thenComparingDouble(job -> userNanos.get(job.user()))
            .thenComparingInt(job -> job.slots() + given.getOrDefault(job.job(), 0))
            .thenComparingDouble(Usage::slotNanos);
    for (int slot = 0; slot < free && !jobs.isEmpty(); slot++) {
      Usage next = Collections.min(jobs, neediest);
      given.merge(next.job(), 1, Integer::sum);
      userSlots.merge(next.user(), 1, Integer::sum);
    }
    return given;
  }
}
