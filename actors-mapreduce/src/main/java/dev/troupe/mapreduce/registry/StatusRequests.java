package dev.troupe.mapreduce.registry;

import dev.troupe.mapreduce.protocol.MapReduceMessage.AskJob;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The latest requests for the status of each job that has not ended. The registry answers them once
 * more at the job's end, so whoever waits for that hears of it before repeating the request. A
 * client ignores a second answer that it does not wait for.
 */
final class StatusRequests {

  /** For each job. One that is pushed out learns of the end when it asks again. */
  static final int MAX = 16;

  private final Map<String, Set<AskJob>> byJob = new HashMap<>();

  void add(AskJob ask) {
    Set<AskJob> latest = byJob.computeIfAbsent(ask.job(), job -> new LinkedHashSet<>());
    latest.remove(ask);
    latest.add(ask);
    if (latest.size() > MAX) {
      latest.remove(latest.iterator().next());
    }
  }

  /** Forgets them. */
  Set<AskJob> take(String job) {
    Set<AskJob> latest = byJob.remove(job);
    return latest == null ? Set.of() : latest;
  }

  void clear() {
    byJob.clear();
  }
}
