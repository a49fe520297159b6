package dev.troupe.mapreduce.share;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Decides which jobs get free slots, by max-min fairness. */
final class FairShareRules {

  /** The slots that a job has in the whole cluster, and the slot time that it has used. */
  record Usage(String job, int slots, double slotNanos) {}

  private FairShareRules() {}

  /**
   * Gives each slot to the job that has the fewest. Time decides a tie, so that a slot which cannot
   * be divided does not stay with the job whose tasks are longest.
   */
  static Map<String, Integer> divide(int free, List<Usage> jobs) {
    Map<String, Integer> given = new HashMap<>();
    Comparator<Usage> neediest =
        Comparator.<Usage>comparingInt(job -> job.slots() + given.getOrDefault(job.job(), 0))
            .thenComparingDouble(Usage::slotNanos);
    for (int slot = 0; slot < free && !jobs.isEmpty(); slot++) {
      given.merge(Collections.min(jobs, neediest).job(), 1, Integer::sum);
    }
    return given;
  }
}
