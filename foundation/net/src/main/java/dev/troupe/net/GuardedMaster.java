package dev.troupe.net;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * A master that keeps its events in the {@link MastersJournal}, behind a {@link StashGuard}. It
 * restarts when a write fails.
 */
@InternalApi
public abstract class GuardedMaster<C, E, S> extends EventSourcedBehavior<C, E, S> {
  protected final StashGuard<C> stash;
  private final MastersJournal journal;

  /** The pause before a restart grows from {@code min} to {@code max}. */
  protected GuardedMaster(
      ActorContext<C> context, StashGuard<C> stash, String id, Duration min, Duration max) {
    super(PersistenceId.ofUniqueId(id), StashGuard.restart(min, max));
    this.stash = stash;
    this.journal = MastersJournal.of(context.getSystem());
  }

  /** With a {@link StashGuard} of the usual size. */
  protected GuardedMaster(
      ActorContext<C> context, Class<C> commands, String id, Duration min, Duration max) {
    this(context, new StashGuard<>(context, commands), id, min, max);
  }

  /** The behavior to spawn. */
  public final Behavior<C> guarded() {
    return stash.around(this);
  }

  /** Wraps the command handler, so that the guard learns which commands wait no more. */
  protected final CommandHandler<C, E, S> releasing(CommandHandler<C, E, S> handlers) {
    return (state, command) -> {
      stash.release(command);
      return handlers.apply(state, command);
    };
  }

  @Override
  public String journalPluginId() {
    return journal.journalPluginId();
  }

  @Override
  public String snapshotPluginId() {
    return journal.snapshotPluginId();
  }

  @Override
  public Optional<Integer> stashCapacity() {
    return StashGuard.CAPACITY;
  }

  /** For a state that is stored as a message of its own. */
  public static <S> SnapshotAdapter<S> snapshots(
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
