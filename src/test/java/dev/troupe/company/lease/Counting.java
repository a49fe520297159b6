package dev.troupe.company.lease;

import dev.troupe.replicated.RaftLease;
import java.time.Duration;
import java.util.OptionalLong;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Reads a number from the {@link Resource} and writes the next one, again and again. Without
 * fencing, a write that comes late would set the number back.
 */
final class Counting extends AbstractBehavior<String> {
  static final String START = "start";
  private static final String COUNT = "count";
  private static final Duration PACE = Duration.ofMillis(50);

  private final String lease;
  private final Connection resource;

  private Counting(ActorContext<String> context, String lease) {
    super(context);
    this.lease = lease;
    this.resource = Connection.of(context.getSystem());
  }

  static Behavior<String> under(String lease) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(COUNT, PACE);
          return Behaviors.setup(context -> new Counting(context, lease));
        });
  }

  @Override
  public Receive<String> createReceive() {
    return newReceiveBuilder()
        .onMessageEquals(START, () -> this)
        .onMessageEquals(
            COUNT,
            () -> {
              token().ifPresent(this::count);
              return this;
            })
        .onSignal(
            PostStop.class,
            stopped -> {
              resource.close();
              return this;
            })
        .build();
  }

  private void count(long token) {
    long reply = resource.ask("read", lease, token);
    if (reply != Resource.REFUSED) {
      reply = resource.ask("write", lease, token, reply + 1);
    }
    // A refusal proves that there is a successor, so the lease must have ended here by now.
    if (reply == Resource.REFUSED && token().equals(OptionalLong.of(token))) {
      resource.ask("overlap", lease, token);
    }
  }

  private OptionalLong token() {
    return RaftLease.token(getContext().getSystem(), lease);
  }
}
