package dev.troupe.tx.coordinator;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.tx.HeuristicOutcome;
import dev.troupe.tx.TxId;
import dev.troupe.tx.TxSettings;
import dev.troupe.tx.protocol.TxEvent;
import dev.troupe.tx.protocol.TxEvent.Asked;
import dev.troupe.tx.protocol.TxEvent.Committed;
import dev.troupe.tx.protocol.TxEvent.Forgotten;
import dev.troupe.tx.protocol.TxEvent.Heuristics;
import dev.troupe.tx.protocol.TxEvent.Started;
import dev.troupe.tx.protocol.TxMessage.Identity;
import dev.troupe.tx.site.RecentCommits;
import dev.troupe.tx.site.SiteState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.pcollections.TreePMap;

/**
 * The coordinator's decisions to commit, each until all its participants have acknowledged.
 *
 * @param identity null before the first incarnation that has one
 * @param heuristics each until an operator dismisses it
 * @param asked transactions with entities that have not committed, each until its entities know
 */
public record CoordinatorState(
    long incarnations,
    TreePMap<TxId, Committed> committed,
    RecentCommits recent,
    Identity identity,
    TreePMap<TxId, Heuristics> heuristics,
    TreePMap<TxId, Asked> asked)
    implements SiteState<CoordinatorState> {

  public static final CoordinatorState EMPTY =
      new CoordinatorState(
          0, TreePMap.empty(), RecentCommits.NONE, null, TreePMap.empty(), TreePMap.empty());

  @Growing
  public record Saved(
      long incarnations,
      Map<TxId, Committed> committed,
      Map<Long, TxId> recent,
      Identity identity,
      Map<TxId, Heuristics> heuristics,
      Map<TxId, Asked> asked)
      implements KryoMessage {}

  @Override
  public Started start(RandomGenerator random) {
    return new Started(
        identity != null
            ? identity
            : new Identity(random.nextLong(1, Long.MAX_VALUE), incarnations > 0));
  }

  @Override
  public CoordinatorState after(TxEvent event, TxSettings settings) {
    if (event instanceof Committed decision) {
      return new CoordinatorState(
          incarnations,
          committed.plus(decision.id(), decision),
          recent.with(decision.id(), settings.keptOutcomes()),
          identity,
          heuristics,
          asked.minus(decision.id()));
    } else if (event instanceof Asked vote) {
      return new CoordinatorState(
          incarnations, committed, recent, identity, heuristics, asked.plus(vote.id(), vote));
    } else if (event instanceof Forgotten end) {
      return new CoordinatorState(
          incarnations,
          committed.minus(end.id()),
          recent,
          identity,
          with(end.heuristics()),
          asked.minus(end.id()));
    } else if (event instanceof Started start) {
      return new CoordinatorState(
          incarnations + 1,
          committed,
          recent,
          identity != null ? identity : start.identity(),
          heuristics,
          asked);
    }
    throw new IllegalStateException("this journal is a participant's: " + event);
  }

  private TreePMap<TxId, Heuristics> with(Heuristics change) {
    if (change == null) {
      return heuristics;
    }
    return change.outcomes().isEmpty()
        ? heuristics.minus(change.id())
        : heuristics.plus(change.id(), change);
  }

  public boolean hasCommitted(TxId id) {
    return committed.containsKey(id) || recent.ids().contains(id);
  }

  public List<HeuristicOutcome> heuristicOutcomes() {
    return heuristics.values().stream().flatMap(one -> one.outcomes().stream()).toList();
  }

  List<HeuristicOutcome> heuristicsOf(TxId id) {
    return heuristics.containsKey(id) ? heuristics.get(id).outcomes() : List.of();
  }

  boolean hasHeuristic(TxId id, String site) {
    return heuristicsOf(id).stream().anyMatch(outcome -> outcome.site().equals(site));
  }

  @Override
  public Saved snapshot() {
    return new Saved(
        incarnations,
        new LinkedHashMap<>(committed),
        new LinkedHashMap<>(recent.byNumber()),
        identity,
        new LinkedHashMap<>(heuristics),
        new LinkedHashMap<>(asked));
  }

  @Override
  public CoordinatorState restore(Object snapshot) {
    Saved saved = (Saved) snapshot;
    return new CoordinatorState(
        saved.incarnations(),
        TreePMap.from(saved.committed()),
        RecentCommits.of(saved.recent()),
        saved.identity(),
        TreePMap.from(saved.heuristics()),
        TreePMap.from(saved.asked()));
  }
}
