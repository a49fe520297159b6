package dev.troupe.tx.site;

import dev.troupe.tx.Site;
import dev.troupe.tx.SiteCommand;
import dev.troupe.tx.TxSetup;
import dev.troupe.tx.protocol.Sizes;
import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.site.SiteLog.Batch;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * What the coordinator and a participant share as actors. It goes on while its {@link SiteJournal}
 * writes, and the next write serves all messages that have come meanwhile.
 *
 * <p>A site has many transactions at once, so the states of the protocol belong to each of them:
 * see {@code CoordinatorTransaction} and {@code ParticipantTransaction}.
 */
public final class SiteActor<S extends SiteState<S>> {

  /**
   * One incarnation of a site: all that a crash makes it forget.
   *
   * @param isIdle whether no transaction is open, whose write could take the lazy events along
   */
  public record Role(
      Consumer<TxMessage> onMessage, BooleanSupplier isIdle, Runnable onTick, Runnable onStop) {}

  /** Makes the role of one incarnation, which may send messages to itself from any thread. */
  public interface Roles<S extends SiteState<S>> {
    Role apply(SiteLog<S> log, Consumer<TxMessage> self);
  }

  private enum Signal implements SiteCommand {
    TICK,
    FLUSH,
    WRITTEN
  }

  private record Recovered(Object state) implements SiteCommand {}

  /** Keeps a write below what journals take at once. */
  private static final int MAX_BYTES = 4 << 20;

  private final ActorRef<SiteCommand> self;
  private final TimerScheduler<SiteCommand> timers;
  private final TxSetup setup;
  private final String name;
  private final Roles<S> roles;
  private final ActorRef<SiteJournal.Write<S>> journal;

  /** More than one only if they are large. */
  private final ArrayDeque<Batch<S>> writing = new ArrayDeque<>();

  private SiteLog<S> log;
  private Role role;
  private boolean flushing;
  private long bytes;

  private SiteActor(
      ActorContext<SiteCommand> context,
      TimerScheduler<SiteCommand> timers,
      TxSetup setup,
      String name,
      S empty,
      Roles<S> roles) {
    ActorRef<SiteCommand> own = context.getSelf();
    this.self = own;
    this.timers = timers;
    this.setup = setup;
    this.name = name;
    this.roles = roles;
    this.journal =
        context.spawn(
            new SiteJournal<>(setup, name, empty, state -> own.tell(new Recovered(state))),
            "journal");
    context.watch(journal);
  }

  /** Each incarnation is a child of its own, so that no answer of the journal reaches the next. */
  public static <S extends SiteState<S>> Behavior<SiteCommand> create(
      TxSetup setup, Site site, S empty, Roles<S> roles) {
    String name = Site.actor(site.name());
    Behavior<SiteCommand> incarnation =
        Behaviors.setup(
            context ->
                Behaviors.withTimers(
                    timers ->
                        new SiteActor<>(context, timers, setup, name, empty, roles).behavior()));
    Behavior<SiteCommand> parent =
        Behaviors.setup(
            context -> {
              context.watch(context.spawnAnonymous(incarnation));
              return Behaviors.receiveMessage(any -> Behaviors.unhandled());
            });
    Duration pause = setup.settings().resendInterval();
    return Behaviors.supervise(parent)
        .onFailure(SupervisorStrategy.restartWithBackoff(pause, pause.multipliedBy(10), 0));
  }

  private Behavior<SiteCommand> behavior() {
    return Behaviors.receive(SiteCommand.class)
        .onMessage(TxMessage.class, this::onMessage)
        .onMessageEquals(Signal.FLUSH, this::onFlush)
        .onMessageEquals(Signal.WRITTEN, this::onWritten)
        .onMessageEquals(Signal.TICK, this::onTick)
        .onMessage(Recovered.class, this::onRecovered)
        .onSignal(Terminated.class, journalHasFailed -> Behaviors.stopped())
        .onSignal(PostStop.class, stop -> onStop())
        .build();
  }

  @SuppressWarnings("unchecked") // its own journal has sent it
  private Behavior<SiteCommand> onRecovered(Recovered recovered) {
    log = new SiteLog<>(setup, (S) recovered.state());
    role = roles.apply(log, self::tell);
    setup.registerUnconfirmed(name, TxMessage.class, self);
    timers.startTimerWithFixedDelay(Signal.TICK, setup.settings().resendInterval());
    return onTick();
  }

  private Behavior<SiteCommand> onMessage(TxMessage message) {
    role.onMessage().accept(message);
    if (role.isIdle().getAsBoolean()) {
      log.hurry(); // or a restart just after the last transaction would find it unfinished
    }
    bytes += Sizes.ofWritesIn(message);
    if (bytes + log.annexBytes() >= MAX_BYTES) {
      bytes = 0;
      log.hurry();
      if (log.mustWrite()) {
        write(log.nextBatch());
      }
    }
    if (!flushing && writing.isEmpty() && log.hasBatch()) {
      flushing = true;
      self.tell(Signal.FLUSH);
    }
    return Behaviors.same();
  }

  private Behavior<SiteCommand> onFlush() {
    flushing = false;
    return flush();
  }

  private Behavior<SiteCommand> onWritten() {
    log.onDurable(writing.remove());
    return flush();
  }

  private Behavior<SiteCommand> onTick() {
    role.onTick().run();
    log.hurry();
    return flush();
  }

  private Behavior<SiteCommand> flush() {
    if (writing.isEmpty() && log.hasBatch()) {
      Batch<S> batch = log.nextBatch();
      if (batch.events().isEmpty()) {
        setup.whenConfirmed(batch::send);
      } else {
        bytes = 0;
        write(batch);
      }
    }
    return Behaviors.same();
  }

  private void write(Batch<S> batch) {
    writing.add(batch);
    journal.tell(
        new SiteJournal.Write<>(
            batch.events(), batch.annex(), batch.after(), () -> self.tell(Signal.WRITTEN)));
  }

  private Behavior<SiteCommand> onStop() {
    setup.network().unregister(name);
    if (role != null) {
      role.onStop().run();
    }
    return Behaviors.same();
  }
}
