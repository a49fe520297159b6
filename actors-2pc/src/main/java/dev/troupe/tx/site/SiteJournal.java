package dev.troupe.tx.site;

import dev.troupe.net.GuardedMaster;
import dev.troupe.net.StashGuard;
import dev.troupe.replicated.index.Annex;
import dev.troupe.tx.TxSetup;
import dev.troupe.tx.protocol.TxEvent;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.persistence.typed.EventAdapter;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * The event-sourced child of a {@link SiteActor}, on whatever journal the configuration names. It
 * stops if a write fails.
 */
final class SiteJournal<S extends SiteState<S>>
    extends EventSourcedBehavior<SiteJournal.Write<S>, TxEvent, S> {

  /**
   * @param after the state with these events
   */
  record Write<S>(List<TxEvent> events, Annex annex, S after, Runnable onDurable) {}

  private final TxSetup setup;
  private final S empty;
  private final AnnexAdapter annexes = new AnnexAdapter();
  private final Consumer<S> onRecovered;

  /** Null during the replay. Pekko takes a snapshot only after all events of a write. */
  private S written;

  SiteJournal(TxSetup setup, String name, S empty, Consumer<S> onRecovered) {
    super(PersistenceId.ofUniqueId(name));
    this.setup = setup;
    this.empty = empty;
    this.onRecovered = onRecovered;
  }

  /** The site takes each answer for that of its oldest write, so none may be dropped. */
  @Override
  public Optional<Integer> stashCapacity() {
    return StashGuard.CAPACITY;
  }

  @Override
  public String journalPluginId() {
    return setup.settings().journalPlugin();
  }

  @Override
  public String snapshotPluginId() {
    return setup.settings().snapshotPlugin();
  }

  @Override
  public S emptyState() {
    return empty;
  }

  @Override
  public CommandHandler<Write<S>, TxEvent, S> commandHandler() {
    return (before, write) -> {
      written = write.after();
      annexes.attach(write.annex());
      return Effect().persist(write.events()).thenRun(() -> write.onDurable().run());
    };
  }

  @Override
  public EventHandler<S, TxEvent> eventHandler() {
    return (state, event) -> written != null ? written : state.after(event, setup.settings());
  }

  @Override
  public SignalHandler<S> signalHandler() {
    return newSignalHandlerBuilder().onSignal(RecoveryCompleted.instance(), onRecovered).build();
  }

  @Override
  public EventAdapter<TxEvent, ?> eventAdapter() {
    return annexes;
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(setup.settings().snapshotEvents(), 2)
        .withDeleteEventsOnSnapshot();
  }

  @Override
  public SnapshotAdapter<S> snapshotAdapter() {
    return GuardedMaster.snapshots(state -> state.snapshot(), empty::restore);
  }
}
