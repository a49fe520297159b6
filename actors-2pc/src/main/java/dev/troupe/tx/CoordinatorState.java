package dev.troupe.tx;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.tx.TxEvent.Committed;
import dev.troupe.tx.TxEvent.Forgotten;
import dev.troupe.tx.TxEvent.Started;
import java.util.LinkedHashMap;
import java.util.Map;
import org.pcollections.TreePMap;

/** The coordinator's decisions to commit, each until all its participants have acknowledged. */
record CoordinatorState(long lives, TreePMap<TxId, Committed> committed, RecentCommits recent)
    implements SiteState<CoordinatorState> {

  static final CoordinatorState EMPTY =
      new CoordinatorState(0, TreePMap.empty(), RecentCommits.NONE);

  record Saved(long lives, Map<TxId, Committed> committed, Map<Long, TxId> recent)
      implements KryoMessage {}

  @Override
  public CoordinatorState after(TxEvent event, TxSettings settings) {
    if (event instanceof Committed decision) {
      return new CoordinatorState(
          lives,
          committed.plus(decision.id(), decision),
          recent.with(decision.id(), settings.keptOutcomes()));
    } else if (event instanceof Forgotten forgotten) {
      return new CoordinatorState(lives, committed.minus(forgotten.id()), recent);
    } else if (event instanceof Started) {
      return new CoordinatorState(lives + 1, committed, recent);
    }
    throw new IllegalStateException("this journal is a participant's: " + event);
  }

  boolean hasCommitted(TxId id) {
    return committed.containsKey(id) || recent.ids().contains(id);
  }

  @Override
  public Saved snapshot() {
    return new Saved(lives, new LinkedHashMap<>(committed), new LinkedHashMap<>(recent.byNumber()));
  }

  @Override
  public CoordinatorState restore(Object snapshot) {
    Saved saved = (Saved) snapshot;
    return new CoordinatorState(
        saved.lives(), TreePMap.from(saved.committed()), RecentCommits.of(saved.recent()));
  }
}
