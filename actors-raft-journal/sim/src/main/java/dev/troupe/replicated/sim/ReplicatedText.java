package dev.troupe.replicated.sim;

import dev.troupe.journal.TroupeReadJournal;
import dev.troupe.replicated.RaftJournal;
import dev.troupe.replicated.RaftReadJournal;
import dev.troupe.replicated.RaftSnapshotStore;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/**
 * An event-sourced actor on the replicated plugins, whose state is its events one after the other.
 */
abstract class ReplicatedText extends EventSourcedBehavior<String, String, String> {
  private final boolean deletes;

  ReplicatedText(String id, boolean deletes) {
    super(PersistenceId.ofUniqueId(id));
    this.deletes = deletes;
  }

  @Override
  public String journalPluginId() {
    return RaftJournal.IDENTIFIER;
  }

  @Override
  public String snapshotPluginId() {
    return RaftSnapshotStore.IDENTIFIER;
  }

  @Override
  public String emptyState() {
    return "";
  }

  /** Blanks only make an event large. */
  @Override
  public EventHandler<String, String> eventHandler() {
    return (state, event) -> state + event.strip();
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return deletes
        ? RetentionCriteria.snapshotEvery(3, 1).withDeleteEventsOnSnapshot()
        : RetentionCriteria.snapshotEvery(30, 1);
  }

  /** The events with this tag, one after the other; for the quiet end. */
  static String tagged(GroupWorld world, String tag) {
    return world.answer("a query ends", system -> byTag(system, tag));
  }

  private static CompletionStage<String> byTag(ActorSystem<?> system, String tag) {
    return PersistenceQuery.get(system)
        .getReadJournalFor(TroupeReadJournal.class, RaftReadJournal.IDENTIFIER)
        .currentEventsByTag(tag, Offset.noOffset())
        .runFold("", (all, next) -> all + next.event().toString().strip(), system);
  }
}
