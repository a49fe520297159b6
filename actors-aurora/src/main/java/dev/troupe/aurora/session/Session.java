package dev.troupe.aurora.session;

import java.time.Duration;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Serves one call at a time, and holds its transaction. It runs the engine on its own thread, so
 * that a statement of the transaction which has the turn passes no further actor.
 */
final class Session extends AbstractBehavior<Session.Command> {
  private static final Duration TICK = Duration.ofMillis(100);

  interface Command {}

  enum Signal implements Command {
    /** Look at the clock, and at whether the job was cancelled. */
    CHECK,
    /** The client's node has fallen silent. */
    ABANDONED,
    CLOSE
  }

  private record Arrived(SessionState awaitedBy) implements Command {}

  private final TimerScheduler<Command> timers;
  private final Transitions transitions;
  private SessionState state;

  static Behavior<Command> create(Database database) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new Session(context, timers, database)));
  }

  private Session(ActorContext<Command> context, TimerScheduler<Command> timers, Database shared) {
    super(context);
    this.timers = timers;
    transitions =
        new Transitions(
            shared,
            (future, waiting) ->
                context.pipeToSelf(future, (value, error) -> new Arrived(waiting)));
    state = new SessionState.Idle(transitions);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Job.class, this::onJob)
        .onMessage(Arrived.class, it -> become(it.awaitedBy() == state ? state.arrived() : state))
        .onMessageEquals(Signal.CHECK, this::onCheck)
        .onMessageEquals(Signal.ABANDONED, () -> become(state.abandoned()))
        .onMessageEquals(Signal.CLOSE, Behaviors::stopped)
        .onSignal(PostStop.class, signal -> onStop())
        .build();
  }

  private Behavior<Command> onJob(Job next) {
    transitions.accept(next);
    if (!timers.isTimerActive(Signal.CHECK)) {
      timers.startTimerWithFixedDelay(Signal.CHECK, TICK);
    }
    return become(state.serve());
  }

  private Behavior<Command> become(SessionState next) {
    state = next;
    return this;
  }

  private Behavior<Command> onCheck() {
    if (state instanceof SessionState.Idle) {
      timers.cancel(Signal.CHECK);
    }
    return become(state.check());
  }

  private Behavior<Command> onStop() {
    state.giveUp();
    transitions.stop();
    return this;
  }
}
