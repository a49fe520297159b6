package dev.troupe.mapreduce;

import com.typesafe.config.ConfigFactory;
import dev.troupe.net.MastersJournal;
import dev.troupe.net.StashGuard;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.BackoffSupervisorStrategy;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.typed.DeleteSnapshotsCompleted;
import org.apache.pekko.persistence.typed.DeletionTarget;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandlerBuilder;

/** An actor that keeps its events in the masters' journal, and restarts when a write fails. */
@InternalApi
public abstract class MastersBehavior<C, E, S> extends EventSourcedBehavior<C, E, S> {

  private static final BackoffSupervisorStrategy AFTER_FAILED_WRITE =
      StashGuard.restart(Duration.ofMillis(200), Duration.ofSeconds(10));

  /** Thousands of workers go on reporting while a write waits for a new leader of the journal. */
  private static final int STASH_FACTOR = 25;

  protected final ActorContext<C> context;
  private final StashGuard<C> stash;

  protected MastersBehavior(ActorContext<C> context, Class<C> commands, String persistenceId) {
    super(PersistenceId.ofUniqueId(persistenceId), AFTER_FAILED_WRITE);
    this.context = context;
    this.stash = new StashGuard<>(context, commands, STASH_FACTOR);
  }

  /** The behavior to spawn. */
  protected final Behavior<C> guarded() {
    return stash.around(this);
  }

  /** Wraps the command handler, so that the guard learns which commands wait no more. */
  protected final CommandHandler<C, E, S> releasing(CommandHandler<C, E, S> handlers) {
    return (state, command) -> {
      stash.release(command);
      return handlers.apply(state, command);
    };
  }

  /** Stashes a command until {@code thenUnstashAll}, within the same bound. */
  protected final Effect<E, S> postpone(C command) {
    stash.hold(command);
    return Effect().stash();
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
    return StashGuard.CAPACITY;
  }

  /** Only the latest snapshot stays, and the events behind it. */
  protected static RetentionCriteria snapshotEvery(int events) {
    return RetentionCriteria.snapshotEvery(events, 1).withDeleteEventsOnSnapshot();
  }

  /** Begins a subclass's signal handler, which must delete old snapshots too. */
  protected final SignalHandlerBuilder<S> signals() {
    return newSignalHandlerBuilder()
        .onSignal(DeleteSnapshotsCompleted.class, (state, done) -> deleteOlder(done.target()));
  }

  /**
   * Pekko deletes the snapshots of just one interval. It would miss some for good, since a write of
   * several events shifts a snapshot, and each job gives its coordinator another interval.
   */
  private void deleteOlder(DeletionTarget deleted) {
    if (deleted instanceof DeletionTarget.Criteria range && range.selection().minSequenceNr() > 0) {
      var older =
          SnapshotSelectionCriteria.create(range.selection().minSequenceNr() - 1, Long.MAX_VALUE);
      Persistence.get(context.getSystem())
          .snapshotStoreFor(snapshotPluginId(), ConfigFactory.empty())
          .tell(
              new SnapshotProtocol.DeleteSnapshots(persistenceId().id(), older),
              Adapter.toClassic(context.getSelf()));
    }
  }

  /** For a state that is stored as a message of its own. */
  protected static <S> SnapshotAdapter<S> snapshots(
      Function<S, Object> save, Function<Object, S> restore) {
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
