package dev.troupe.tx;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * What the coordinator and a participant share as event-sourced actors, on whatever journal the
 * configuration names. One write serves all messages that have queued up.
 *
 * <p>A site has many transactions at once, so the states of the protocol belong to each of them:
 * see {@link CoordinatorTransaction} and {@link ParticipantTransaction}.
 */
final class SiteActor<S extends SiteState<S>>
    extends EventSourcedBehavior<SiteCommand, TxEvent, S> {

  /** One life of a site: all that a crash makes it forget. */
  record Role(Consumer<TxMessage> onMessage, Runnable onTick, Runnable onStop) {}

  private enum Signal implements SiteCommand {
    TICK,
    FLUSH
  }

  /** Keeps a write below what journals take at once. */
  private static final int MOST_BYTES = 4 << 20;

  private final ActorRef<SiteCommand> self;
  private final TimerScheduler<SiteCommand> timers;
  private final TxSetup setup;
  private final String name;
  private final S empty;
  private final Function<SiteLog<S>, Role> roles;
  private SiteLog<S> log;
  private Role role;
  private boolean flushing;
  private long bytes;

  private SiteActor(
      ActorRef<SiteCommand> self,
      TimerScheduler<SiteCommand> timers,
      TxSetup setup,
      String name,
      S empty,
      Function<SiteLog<S>, Role> roles) {
    super(PersistenceId.ofUniqueId(name));
    this.self = self;
    this.timers = timers;
    this.setup = setup;
    this.name = name;
    this.empty = empty;
    this.roles = roles;
  }

  /** Each life is a child of its own, so that no answer of the journal reaches the next. */
  static <S extends SiteState<S>> Behavior<SiteCommand> create(
      TxSetup setup, Site site, S empty, Function<SiteLog<S>, Role> roles) {
    String name = Site.actor(site.name());
    Behavior<SiteCommand> life =
        Behaviors.setup(
            own ->
                Behaviors.withTimers(
                    timers -> new SiteActor<>(own.getSelf(), timers, setup, name, empty, roles)));
    Behavior<SiteCommand> parent =
        Behaviors.setup(
            context -> {
              context.watch(context.spawnAnonymous(life));
              return Behaviors.receiveMessage(any -> Behaviors.unhandled());
            });
    Duration pause = setup.settings().resendInterval();
    return Behaviors.supervise(parent)
        .onFailure(SupervisorStrategy.restartWithBackoff(pause, pause.multipliedBy(10), 0));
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
  public CommandHandler<SiteCommand, TxEvent, S> commandHandler() {
    return (durable, command) -> {
      if (command instanceof TxMessage message) {
        return onMessage(message);
      }
      return command == Signal.TICK ? onTick() : flush();
    };
  }

  private Effect<TxEvent, S> onMessage(TxMessage message) {
    role.onMessage().accept(message);
    bytes += Sizes.ofWritesIn(message);
    if (!flushing) {
      flushing = true;
      self.tell(Signal.FLUSH);
    }
    return bytes < MOST_BYTES ? Effect().none() : flush();
  }

  /** It flushes, too: a full stash drops commands. */
  private Effect<TxEvent, S> onTick() {
    role.onTick().run();
    return flush();
  }

  private Effect<TxEvent, S> flush() {
    flushing = false;
    bytes = 0;
    return Effect().persist(log.events()).thenRun(log::onDurable);
  }

  @Override
  public EventHandler<S, TxEvent> eventHandler() {
    return (state, event) -> state.after(event, setup.settings());
  }

  @Override
  public SignalHandler<S> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(RecoveryCompleted.instance(), this::onRecovered)
        .onSignal(PostStop.instance(), state -> onStop())
        .build();
  }

  private void onStop() {
    setup.network().unregister(name);
    if (role != null) {
      role.onStop().run();
    }
  }

  private void onRecovered(S state) {
    log = new SiteLog<>(setup, state);
    role = roles.apply(log);
    setup.network().register(name, TxMessage.class, self);
    timers.startTimerWithFixedDelay(Signal.TICK, setup.settings().resendInterval());
    self.tell(Signal.TICK);
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(setup.settings().snapshotEvents(), 2)
        .withDeleteEventsOnSnapshot();
  }

  @Override
  public SnapshotAdapter<S> snapshotAdapter() {
    return new SnapshotAdapter<>() {
      @Override
      public Object toJournal(S state) {
        return state.snapshot();
      }

      @Override
      public S fromJournal(Object snapshot) {
        return empty.restore(snapshot);
      }
    };
  }
}
