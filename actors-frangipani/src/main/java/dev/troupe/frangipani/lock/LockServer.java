package dev.troupe.frangipani.lock;

import dev.troupe.frangipani.lock.LockMessage.Renew;
import dev.troupe.frangipani.petal.Hints;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.GuardedMaster;
import dev.troupe.net.NodeWorld;
import dev.troupe.net.StashGuard;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one active lock server. Its {@link LockServerState} handles the commands; this actor journals
 * what must outlive it.
 */
@InternalApi
public final class LockServer extends GuardedMaster<LockServer.Command, LockEvent, ClerkTable> {
  /** Its name in the network and in the journal. */
  public static final String NAME = "frangipani-locks";

  /** What it accepts. */
  public interface Command {}

  private enum Tick implements Command {
    INSTANCE
  }

  record Received(KryoMessage message) implements Command, StashGuard.Droppable {
    @Override
    public Class<?> countedAs() {
      return message.getClass();
    }
  }

  record Confirmed(Renew renew) implements Command, StashGuard.Droppable {}

  private static final Logger LOG = LoggerFactory.getLogger(LockServer.class);

  private final ActorRef<Command> actor;
  private final TimerScheduler<Command> timers;
  private final LockSettings settings;
  private final NodeWorld world;
  private final Hints hints;
  private final Executor whenConfirmed;
  private final Consumer<LockStatus> watcher;
  private final Address self;

  private LockServerState state;

  private LockServer(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      LockSettings settings,
      NodeWorld world,
      Hints hints,
      Executor whenConfirmed,
      Consumer<LockStatus> watcher) {
    super(context, Command.class, NAME, settings.tick(), settings.tick().multipliedBy(16));
    this.actor = context.getSelf();
    this.timers = timers;
    this.settings = settings;
    this.world = world;
    this.hints = hints;
    this.whenConfirmed = whenConfirmed;
    this.watcher = watcher;
    self =
        world
            .network()
            .register(
                NAME, KryoMessage.class, context.messageAdapter(KryoMessage.class, Received::new));
  }

  /**
   * To run once in a cluster.
   *
   * @param world Petal's manager runs on one of its nodes
   * @param whenConfirmed runs an action if no later lock server had begun at the call: a
   *     singleton's {@code activation::whenConfirmed}, or {@code Runnable::run} for a server that
   *     never moves
   * @param watcher hears at each tick how the server stands; it must not block
   */
  public static Behavior<Command> create(
      LockSettings settings,
      NodeWorld world,
      Executor whenConfirmed,
      Consumer<LockStatus> watcher) {
    return create(settings, world, Hints.NONE, whenConfirmed, watcher);
  }

  /** The same; it gives a dead workstation's log to one that the cluster does not suspect. */
  public static Behavior<Command> create(
      LockSettings settings,
      NodeWorld world,
      Hints hints,
      Executor whenConfirmed,
      Consumer<LockStatus> watcher) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers ->
                    new LockServer(context, timers, settings, world, hints, whenConfirmed, watcher)
                        .guarded()));
  }

  @Override
  public ClerkTable emptyState() {
    return ClerkTable.EMPTY;
  }

  @Override
  public EventHandler<ClerkTable, LockEvent> eventHandler() {
    return ClerkTable::apply;
  }

  @Override
  public String journalPluginId() {
    return settings.journalPlugin().isEmpty() ? super.journalPluginId() : settings.journalPlugin();
  }

  @Override
  public String snapshotPluginId() {
    return settings.snapshotPlugin().isEmpty()
        ? super.snapshotPluginId()
        : settings.snapshotPlugin();
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    // Pekko deletes within as many intervals as it keeps; a write of several events can skip one.
    return RetentionCriteria.snapshotEvery(100, 2).withDeleteEventsOnSnapshot();
  }

  @Override
  public SignalHandler<ClerkTable> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(
            RecoveryCompleted.instance(),
            table -> {
              state = new Starting(this);
              timers.startTimerWithFixedDelay(
                  Tick.INSTANCE, Tick.INSTANCE, Duration.ZERO, settings.tick());
            })
        .build();
  }

  @Override
  public CommandHandler<Command, LockEvent, ClerkTable> commandHandler() {
    return releasing((table, command) -> state.onCommand(command));
  }

  void become(LockServerState next) {
    if (next.getClass() != state.getClass()) {
      LOG.debug(
          "the lock server goes from {} to {}",
          state.getClass().getSimpleName(),
          next.getClass().getSimpleName());
    }
    state = next;
  }

  /** Runs {@code whenDurable} after the write. Without events it does nothing. */
  Effect<LockEvent, ClerkTable> journal(List<LockEvent> events, Consumer<ClerkTable> whenDurable) {
    return events.isEmpty()
        ? Effect().none()
        : Effect().persist(events).thenRun(whenDurable::accept);
  }

  Clerks clerksOf(ClerkTable table) {
    return new Clerks(settings, world, hints, self, table);
  }

  /** The renewal comes back as {@link Confirmed} if no later lock server has begun. */
  void confirm(Renew renew) {
    whenConfirmed.execute(() -> actor.tell(new Confirmed(renew)));
  }

  void report(LockStatus status) {
    watcher.accept(status);
  }
}
