package dev.troupe.mapreduce.protocol;

import com.typesafe.config.ConfigFactory;
import dev.troupe.net.GuardedMaster;
import dev.troupe.net.StashGuard;
import java.time.Duration;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.typed.DeleteSnapshotsCompleted;
import org.apache.pekko.persistence.typed.DeletionTarget;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandlerBuilder;

/** An actor that keeps its events in the masters' journal, and restarts when a write fails. */
public abstract class MastersBehavior<C, E, S> extends GuardedMaster<C, E, S> {

  /** Thousands of workers go on reporting while a write waits for a new leader of the journal. */
  private static final int STASH_FACTOR = 25;

  protected final ActorContext<C> context;

  protected MastersBehavior(ActorContext<C> context, Class<C> commands, String persistenceId) {
    super(
        context,
        new StashGuard<>(context, commands, STASH_FACTOR),
        persistenceId,
        Duration.ofMillis(200),
        Duration.ofSeconds(10));
    this.context = context;
  }

  /** Stashes a command until {@code thenUnstashAll}, within the same bound. */
  protected final Effect<E, S> postpone(C command) {
    stash.hold(command);
    return Effect().stash();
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
}
