package dev.troupe.frangipani.lock;

import dev.troupe.frangipani.lock.LockEvent.Started;
import dev.troupe.frangipani.lock.LockMessage.Packet;
import dev.troupe.frangipani.lock.LockMessage.Renew;
import dev.troupe.frangipani.lock.LockMessage.Unmount;
import dev.troupe.frangipani.petal.Hints;
import dev.troupe.frangipani.petal.PetalMessage.FenceSet;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.MastersJournal;
import dev.troupe.net.NodeWorld;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The one active lock server. {@link Clerks} decides; this actor journals what must outlive it. */
public final class LockServer
    extends EventSourcedBehavior<LockServer.Command, LockEvent, ClerkTable> {
  /** Its name in the network and in the journal. */
  public static final String NAME = "frangipani-locks";

  /** What it accepts. */
  public interface Command {}

  private enum Tick implements Command {
    INSTANCE
  }

  private record Received(KryoMessage message) implements Command {}

  private record Confirmed(Renew renew) implements Command {}

  private static final Logger LOG = LoggerFactory.getLogger(LockServer.class);

  private final ActorRef<Command> actor;
  private final TimerScheduler<Command> timers;
  private final LockSettings settings;
  private final NodeWorld world;
  private final Hints hints;
  private final MastersJournal journal;
  private final Executor whenConfirmed;
  private final Consumer<LockStatus> watcher;
  private final Address self;

  /** Null until this run's epoch is durable. */
  private Clerks clerks;

  private LockServer(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      LockSettings settings,
      NodeWorld world,
      Hints hints,
      Executor whenConfirmed,
      Consumer<LockStatus> watcher) {
    super(
        PersistenceId.ofUniqueId(NAME),
        SupervisorStrategy.restartWithBackoff(
            settings.tick(), settings.tick().multipliedBy(16), 0));
    this.actor = context.getSelf();
    this.timers = timers;
    this.settings = settings;
    this.world = world;
    this.hints = hints;
    this.journal = MastersJournal.of(context.getSystem());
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
                    new LockServer(
                        context, timers, settings, world, hints, whenConfirmed, watcher)));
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
    return settings.journalPlugin().isEmpty()
        ? journal.journalPluginId()
        : settings.journalPlugin();
  }

  @Override
  public String snapshotPluginId() {
    return settings.snapshotPlugin().isEmpty()
        ? journal.snapshotPluginId()
        : settings.snapshotPlugin();
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(100, 1).withDeleteEventsOnSnapshot();
  }

  @Override
  public SignalHandler<ClerkTable> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(
            RecoveryCompleted.instance(),
            table -> {
              clerks = null;
              timers.startTimerWithFixedDelay(
                  Tick.INSTANCE, Tick.INSTANCE, Duration.ZERO, settings.tick());
            })
        .build();
  }

  @Override
  public CommandHandler<Command, LockEvent, ClerkTable> commandHandler() {
    return (table, command) -> clerks == null ? begin() : serve(command);
  }

  private Effect<LockEvent, ClerkTable> begin() {
    return Effect()
        .persist(new Started())
        .thenRun(table -> clerks = new Clerks(settings, world, hints, self, table));
  }

  private Effect<LockEvent, ClerkTable> serve(Command command) {
    if (command instanceof Received received) {
      return journal(onMessage(received.message()), () -> {});
    } else if (command instanceof Confirmed confirmed) {
      return journal(clerks.answer(confirmed.renew()), () -> clerks.answer(confirmed.renew()));
    }
    watcher.accept(clerks.status());
    return journal(clerks.onTick(), () -> {});
  }

  private List<LockEvent> onMessage(KryoMessage message) {
    if (message instanceof Packet packet) {
      return clerks.onPacket(packet);
    } else if (message instanceof Unmount unmount) {
      return clerks.onUnmount(unmount);
    } else if (message instanceof FenceSet set) {
      return clerks.onFenceSet(set);
    } else if (message instanceof Renew renew) {
      clerks.hear(renew);
      whenConfirmed.execute(() -> actor.tell(new Confirmed(renew)));
    }
    return List.of();
  }

  private Effect<LockEvent, ClerkTable> journal(List<LockEvent> events, Runnable then) {
    if (events.isEmpty()) {
      return Effect().none();
    }
    return Effect()
        .persist(events)
        .thenRun(
            table -> {
              LOG.info("leases of Frangipani: {}", events);
              clerks.follow(events, table);
              then.run();
              clerks.send();
            });
  }
}
