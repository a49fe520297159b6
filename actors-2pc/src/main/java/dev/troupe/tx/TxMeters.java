package dev.troupe.tx;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.annotation.InternalApi;

/** Figures of the sites in one ActorSystem, for any library of metrics. Any thread may read. */
public final class TxMeters implements Extension {
  private static final ExtensionId<TxMeters> ID =
      new ExtensionId<>() {
        @Override
        public TxMeters createExtension(ActorSystem<?> system) {
          return new TxMeters();
        }
      };

  private final Map<String, Integer> heuristicsBySite = new ConcurrentHashMap<>();
  private final AtomicLong presumed = new AtomicLong();

  private TxMeters() {}

  public static TxMeters of(ActorSystem<?> system) {
    return ID.apply(system);
  }

  /** A gauge: the {@link HeuristicOutcome}s that these sites keep. Alert on any. */
  public int heuristicOutcomes() {
    return heuristicsBySite.values().stream().mapToInt(Integer::intValue).sum();
  }

  /**
   * A counter of the coordinator: branches that were gone after a crash or a lost answer, and are
   * taken as committed because their database cannot tell.
   */
  public long presumedCommits() {
    return presumed.get();
  }

  @InternalApi
  public void setHeuristics(Site site, int count) {
    heuristicsBySite.put(site.name(), count);
  }

  @InternalApi
  public void countPresumedCommit() {
    presumed.incrementAndGet();
  }
}
