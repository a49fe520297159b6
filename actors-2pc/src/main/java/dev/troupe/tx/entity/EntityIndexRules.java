package dev.troupe.tx.entity;

import dev.troupe.replicated.index.Annex;
import dev.troupe.replicated.index.Annex.Row;
import dev.troupe.replicated.index.Annex.StreamUpdate;
import dev.troupe.tx.Feed;
import dev.troupe.tx.Site;
import dev.troupe.tx.protocol.EntityContent;
import dev.troupe.tx.protocol.EntityLabel;
import dev.troupe.tx.protocol.StoredChange;
import dev.troupe.tx.protocol.TxEvent.EntityVoted;
import dev.troupe.tx.site.Indexes;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Decides what an entity's write does to its stream, to its timers' rows, and to its feed. */
public final class EntityIndexRules {

  private EntityIndexRules() {}

  static Annex ofVote(EntityState state, EntityVoted vote) {
    boolean exists = state.committed() != null;
    EntityLabel label =
        new EntityLabel(
            vote.next().entityId(), exists == (vote.next().state() != null) ? exists : null);
    return new Annex(
        new StreamUpdate(vote.generation(), 0, Indexes.bytes(label)), List.of(), List.of());
  }

  /** For an entity with a {@link EntityState#pending} vote. */
  static Annex ofDecision(Site entity, EntityState state, boolean commit, Indexes indexes) {
    EntityVoted vote = state.pending();
    EntityContent before = state.content(vote.next().entityId());
    EntityContent after = commit ? vote.next() : before;
    byte[] label = Indexes.bytes(new EntityLabel(after.entityId(), after.state() != null));

    List<Row> rows = new ArrayList<>();
    Set<String> old = timerRows(entity, before);
    Set<String> now = timerRows(entity, after);
    old.stream().filter(key -> !now.contains(key)).forEach(key -> rows.add(new Row(key, null, 0)));
    now.stream().filter(key -> !old.contains(key)).forEach(key -> rows.add(new Row(key, label, 0)));

    List<Annex.Entry> entries = new ArrayList<>();
    if (after.changed() && (before.state() != null || after.state() != null)) {
      entries.add(
          indexes.entry(
              Feed.ofEntities(entity.name()),
              new StoredChange(vote.id(), after.entityId(), after.state(), null)));
    }
    return new Annex(
        new StreamUpdate(
            vote.generation(), commit ? vote.sequence() : 0, after.isEmpty() ? null : label),
        rows,
        entries);
  }

  private static Set<String> timerRows(Site entity, EntityContent content) {
    Set<String> keys = new TreeSet<>();
    content
        .timers()
        .forEach(
            (name, timer) ->
                keys.add(timerRowsFrom(entity.name(), name, timer.dueMillis()) + entity.key()));
    return keys;
  }

  /** The rows of the timers that are due before this time sort before this key. */
  public static String timerRowsFrom(String type, String timer, long dueMillis) {
    return "timer/" + type + "/" + timer + "/" + HexFormat.of().toHexDigits(dueMillis);
  }
}
