package dev.troupe.gfs.master.log;

import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.MasterCommand;
import dev.troupe.gfs.master.metadata.Metadata;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.BehaviorBuilder;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Follows the operation log on each node that may become the master, like the paper's shadow master
 * (§5.1.3), but answers no clients. A new master begins with its state, and so reads next to
 * nothing. While that master lives the standby rests, and shares its state.
 */
public final class Standby {

  /** Only GFS sends these. */
  public sealed interface Command {}

  /** Answer: {@link CaughtUp}, however long that takes. */
  public record TakeOver(ActorRef<MasterCommand> replyTo) implements Command {}

  /** The standby has read the whole operation log. */
  public record CaughtUp(LogPosition position) implements MasterCommand {}

  /** How far the master of this node has come. */
  public record Written(LogPosition position) implements Command {}

  /** The {@link LogReader} has come to the end. */
  record Read(LogPosition position) implements Command {}

  /**
   * It has not.
   *
   * @param position how far it came; null if only a checkpoint helps
   */
  record Failed(LogPosition position, Throwable cause) implements Command {}

  private enum Check implements Command {
    INSTANCE
  }

  private enum Grown implements Command {
    INSTANCE
  }

  /** Before a journal that has failed is asked again. */
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** The least pause after a check that found nothing. Each costs the voters a round. */
  static final int IDLE_TICKS = 4;

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final Duration interval;
  private final Supplier<Metadata> first;
  private final Supplier<CompletionStage<Void>> nextWrite;

  /** Taken before each read, so that no write falls between the read and the wait. */
  private CompletableFuture<Void> grown;

  /** Null until a checkpoint is loaded. */
  private LogPosition position;

  /** The queue of this node's master; null while there is none. */
  private ActorRef<MasterCommand> master;

  private boolean failing;

  private Standby(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Duration interval,
      Supplier<Metadata> first,
      Supplier<CompletionStage<Void>> nextWrite) {
    this.context = context;
    this.timers = timers;
    this.interval = interval;
    this.first = first;
    this.nextWrite = nextWrite;
  }

  /** To be spawned once on a node, and given to each of its masters. */
  public static Behavior<Command> create(GfsSettings settings, RandomGenerator random) {
    return create(settings, random, Standby::untold);
  }

  /**
   * The same for a journal that tells of writes.
   *
   * @param nextWrite gives a stage that completes when the log may have grown
   */
  public static Behavior<Command> create(
      GfsSettings settings, RandomGenerator random, Supplier<CompletionStage<Void>> nextWrite) {
    return following(settings, () -> Metadata.begin(random), nextWrite);
  }

  /**
   * Creates a standby whose log begins with a given state.
   *
   * @param first the state before the first event
   */
  public static Behavior<Command> create(GfsSettings settings, Supplier<Metadata> first) {
    return following(settings, first, Standby::untold);
  }

  private static Behavior<Command> following(
      GfsSettings settings, Supplier<Metadata> first, Supplier<CompletionStage<Void>> nextWrite) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers ->
                    new Standby(context, timers, settings.master().tick(), first, nextWrite)
                        .reading()));
  }

  /** For a journal that tells of no writes, so that the standby has to poll. */
  private static CompletionStage<Void> untold() {
    return CompletableFuture.completedFuture(null);
  }

  private Behavior<Command> reading() {
    timers.cancelAll();
    grown = nextWrite.get().toCompletableFuture();
    context.watch(
        context.spawnAnonymous(
            position == null
                ? LogReader.fromCheckpoint(first.get(), context.getSelf())
                : LogReader.from(position, context.getSelf())));
    return Behaviors.receive(Command.class)
        .onMessage(TakeOver.class, ask -> serve(ask.replyTo(), Behaviors.same()))
        .onMessage(Read.class, this::onRead)
        .onMessage(Failed.class, this::onFailed)
        .onSignal(Terminated.class, this::onStoppedWhileReading)
        .onAnyMessage(late -> Behaviors.same())
        .build();
  }

  private Behavior<Command> onRead(Read read) {
    boolean idle = position != null && position.sequence() == read.position().sequence();
    position = read.position();
    failing = false;
    if (master == null) {
      return waiting(idle ? interval.multipliedBy(IDLE_TICKS) : interval);
    }
    master.tell(new CaughtUp(position));
    return resting();
  }

  private Behavior<Command> onFailed(Failed failed) {
    boolean overtaken = position != null && failed.position() == null;
    position = failed.position();
    if (overtaken) {
      context.getLog().debug("The standby of GFS begins anew from a checkpoint", failed.cause());
      return reading();
    }
    if (master != null) {
      context
          .getLog()
          .warn("The master of GFS cannot read its log, and tries again", failed.cause());
    } else if (!failing) {
      context
          .getLog()
          .info("The standby of GFS cannot read the log: {}", failed.cause().toString());
    }
    failing = true;
    return waiting(PAUSE);
  }

  private Behavior<Command> onStoppedWhileReading(Terminated stopped) {
    if (isMaster(stopped)) {
      master = null;
    } else if (stopped instanceof ChildFailed failed) {
      return onFailed(new Failed(null, failed.cause()));
    }
    return Behaviors.same();
  }

  private Behavior<Command> waiting(Duration pause) {
    timers.startSingleTimer(Check.INSTANCE, pause);
    return notReading()
        .onMessageEquals(Check.INSTANCE, () -> failing || grown.isDone() ? reading() : upToDate())
        .onAnyMessage(late -> Behaviors.same())
        .build();
  }

  private Behavior<Command> upToDate() {
    context.pipeToSelf(grown, (done, failure) -> Grown.INSTANCE);
    return notReading()
        .onMessageEquals(Grown.INSTANCE, this::reading)
        .onAnyMessage(late -> Behaviors.same())
        .build();
  }

  private Behavior<Command> resting() {
    return notReading()
        .onMessage(Written.class, this::onWritten)
        .onMessageEquals(Grown.INSTANCE, Behaviors::same)
        .build();
  }

  private Behavior<Command> onWritten(Written written) {
    if (written.position().sequence() >= position.sequence()) {
      position = written.position();
    }
    return Behaviors.same();
  }

  private BehaviorBuilder<Command> notReading() {
    return Behaviors.receive(Command.class)
        .onMessage(TakeOver.class, ask -> serve(ask.replyTo(), reading()))
        .onSignal(Terminated.class, this::onStopped);
  }

  private Behavior<Command> serve(ActorRef<MasterCommand> queue, Behavior<Command> next) {
    master = queue;
    context.watch(queue);
    return next;
  }

  private boolean isMaster(Terminated stopped) {
    return master != null && stopped.getRef().path().equals(master.path());
  }

  private Behavior<Command> onStopped(Terminated stopped) {
    if (!isMaster(stopped)) {
      return Behaviors.same();
    }
    master = null;
    return reading();
  }
}
