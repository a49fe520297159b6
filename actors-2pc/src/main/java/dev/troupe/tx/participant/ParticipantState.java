package dev.troupe.tx.participant;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.tx.TxId;
import dev.troupe.tx.TxSettings;
import dev.troupe.tx.protocol.TxEvent;
import dev.troupe.tx.protocol.TxEvent.CommittedAlone;
import dev.troupe.tx.protocol.TxEvent.Finished;
import dev.troupe.tx.protocol.TxEvent.Forgotten;
import dev.troupe.tx.protocol.TxEvent.Prepared;
import dev.troupe.tx.protocol.TxEvent.Started;
import dev.troupe.tx.protocol.TxMessage.Write;
import dev.troupe.tx.site.RecentCommits;
import dev.troupe.tx.site.SiteState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.pcollections.TreePMap;

/**
 * A participant's rows, and the transactions for which it has voted Yes.
 *
 * @param latest the highest timestamp that has written
 * @param heuristics whether an operator has committed, until the coordinator's decision is known
 */
public record ParticipantState(
    long incarnations,
    TreePMap<String, byte[]> rows,
    long latest,
    TreePMap<TxId, Prepared> prepared,
    TreePMap<TxId, Boolean> heuristics,
    RecentCommits recent)
    implements SiteState<ParticipantState> {

  public static final ParticipantState EMPTY =
      new ParticipantState(
          0, TreePMap.empty(), 0, TreePMap.empty(), TreePMap.empty(), RecentCommits.NONE);

  public record Saved(
      long incarnations,
      Map<String, byte[]> rows,
      long latest,
      Map<TxId, Prepared> prepared,
      Map<TxId, Boolean> heuristics,
      Map<Long, TxId> recent)
      implements KryoMessage {}

  @Override
  public ParticipantState after(TxEvent event, TxSettings settings) {
    if (event instanceof Prepared vote) {
      return inDoubt(prepared.plus(vote.id(), vote), heuristics);
    } else if (event instanceof Finished end) {
      Prepared vote = prepared.get(end.id());
      ParticipantState next =
          inDoubt(
              prepared.minus(end.id()),
              end.byOperator() ? heuristics.plus(end.id(), end.committed()) : heuristics);
      return end.committed() ? next.written(vote.writes(), vote.timestamp(), recent) : next;
    } else if (event instanceof CommittedAlone alone) {
      return written(
          alone.writes(), alone.timestamp(), recent.with(alone.id(), settings.keptOutcomes()));
    } else if (event instanceof Forgotten heard) {
      return inDoubt(prepared, heuristics.minus(heard.id()));
    } else if (event instanceof Started) {
      return new ParticipantState(incarnations + 1, rows, latest, prepared, heuristics, recent);
    }
    throw new IllegalStateException("this journal is a coordinator's: " + event);
  }

  private ParticipantState inDoubt(
      TreePMap<TxId, Prepared> votes, TreePMap<TxId, Boolean> guesses) {
    return new ParticipantState(incarnations, rows, latest, votes, guesses, recent);
  }

  private ParticipantState written(List<Write> writes, long timestamp, RecentCommits commits) {
    TreePMap<String, byte[]> next = rows;
    for (Write write : writes) {
      next = with(next, write.key(), write.value());
    }
    return new ParticipantState(
        incarnations, next, Math.max(latest, timestamp), prepared, heuristics, commits);
  }

  static TreePMap<String, byte[]> with(TreePMap<String, byte[]> rows, String key, byte[] value) {
    return value == null ? rows.minus(key) : rows.plus(key, value);
  }

  @Override
  public Saved snapshot() {
    return new Saved(
        incarnations,
        new LinkedHashMap<>(rows),
        latest,
        new LinkedHashMap<>(prepared),
        new LinkedHashMap<>(heuristics),
        new LinkedHashMap<>(recent.byNumber()));
  }

  @Override
  public ParticipantState restore(Object snapshot) {
    Saved saved = (Saved) snapshot;
    return new ParticipantState(
        saved.incarnations(),
        TreePMap.fromSortedMap(new TreeMap<>(saved.rows())),
        saved.latest(),
        TreePMap.from(saved.prepared()),
        TreePMap.from(saved.heuristics()),
        RecentCommits.of(saved.recent()));
  }
}
