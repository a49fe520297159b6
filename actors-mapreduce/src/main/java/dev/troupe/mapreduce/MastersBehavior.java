package dev.troupe.mapreduce;

import dev.troupe.net.MastersJournal;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.BackoffSupervisorStrategy;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** An actor that keeps its events in the masters' journal, and restarts when a write fails. */
abstract class MastersBehavior<C, E, S> extends EventSourcedBehavior<C, E, S> {

  /** Without chance, which would make each run of a simulation another one. */
  private static final BackoffSupervisorStrategy AFTER_FAILED_WRITE =
      SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(10), 0.0);

  /**
   * Thousands of workers go on reporting while a write waits for a new leader of the journal.
   * Further commands are dropped.
   */
  private static final int STASH_CAPACITY = 100_000;

  final ActorContext<C> context;

  MastersBehavior(ActorContext<C> context, String persistenceId) {
    super(PersistenceId.ofUniqueId(persistenceId), AFTER_FAILED_WRITE);
    this.context = context;
  }

  @Override
  public String journalPluginId() {
    return MastersJournal.of(context.getSystem()).journalPluginId();
  }

  @Override
  public String snapshotPluginId() {
    return MastersJournal.of(context.getSystem()).snapshotPluginId();
  }

  @Override
  public Optional<Integer> stashCapacity() {
    return Optional.of(STASH_CAPACITY);
  }

  /** Only the latest snapshot stays, and the events behind it. */
  static RetentionCriteria snapshotEvery(int events) {
    return RetentionCriteria.snapshotEvery(events, 1).withDeleteEventsOnSnapshot();
  }

  /** For a state that is stored as a message of its own. */
  static <S> SnapshotAdapter<S> snapshots(Function<S, Object> save, Function<Object, S> restore) {
    return new SnapshotAdapter<>() {
      @Override
      public Object toJournal(S state) {
        return save.apply(state);
      }

      @Override
      public S fromJournal(Object snapshot) {
        return restore.apply(snapshot);
      }
    };
  }
}
