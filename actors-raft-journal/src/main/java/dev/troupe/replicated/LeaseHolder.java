package dev.troupe.replicated;

import dev.troupe.replicated.protocol.GroupMessage;
import dev.troupe.replicated.protocol.GroupMessage.Acquire;
import dev.troupe.replicated.protocol.GroupMessage.Granted;
import dev.troupe.replicated.protocol.GroupMessage.Refused;
import dev.troupe.replicated.protocol.GroupMessage.Release;
import dev.troupe.replicated.protocol.GroupMessage.Renew;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.coordination.lease.LeaseException;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.LeaseTimeoutException;

/**
 * Behind a {@link RaftLease}: acquires, renews and releases it. The lease counts from when a
 * request was <em>sent</em>, and ends early by what clocks may differ in rate (Gray and Cheriton,
 * 1989).
 */
final class LeaseHolder extends AbstractBehavior<LeaseHolder.Command> {
  sealed interface Command {}

  record Take(Consumer<Optional<Throwable>> onLost, CompletableFuture<Boolean> taken)
      implements Command {}

  record GiveBack(CompletableFuture<Boolean> released) implements Command {}

  private record Answer(long attempt, long sentAt, GroupMessage reply) implements Command {}

  private record Heartbeat() implements Command {}

  private record Deadline() implements Command {}

  /** The lease holds before this time of the monotonic clock. */
  record Held(long token, long until) {}

  private final TimerScheduler<Command> timers;
  private final ReplicatedGroup group;
  private final LeaseSettings settings;
  private final long holder;
  private final Consumer<Held> publish;
  private final List<CompletableFuture<Boolean>> acquiring = new ArrayList<>();
  private Consumer<Optional<Throwable>> onLost;
  private Held held;

  /** Rises whenever the lease is not held, so that answers from before count for nothing. */
  private long attempt = 1;

  private LeaseHolder(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ReplicatedGroup group,
      LeaseSettings settings,
      Consumer<Held> publish) {
    super(context);
    this.timers = timers;
    this.group = group;
    this.settings = settings;
    this.holder = group.setup.firstId();
    this.publish = publish;
  }

  /** {@code publish} is told of each change; null while the lease is not held. */
  static Behavior<Command> create(
      ReplicatedGroup group, LeaseSettings settings, Consumer<Held> publish) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> new LeaseHolder(context, timers, group, settings, publish)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Take.class, this::onTake)
        .onMessage(GiveBack.class, this::onGiveBack)
        .onMessage(Answer.class, this::onAnswer)
        .onMessage(Heartbeat.class, beat -> onHeartbeat())
        .onMessage(Deadline.class, due -> lose("could not be renewed in time"))
        .build();
  }

  private Behavior<Command> onTake(Take take) {
    loseIfOver();
    onLost = take.onLost();
    if (held != null) {
      take.taken().complete(true);
      return this;
    }
    if (acquiring.isEmpty()) {
      long millis = settings.timeoutSettings().getHeartbeatTimeout().toMillis();
      send(new Acquire(settings.leaseName(), settings.ownerName(), holder, attempt, millis));
    }
    acquiring.add(take.taken());
    return this;
  }

  private Behavior<Command> onHeartbeat() {
    loseIfOver();
    if (held != null) {
      send(new Renew(settings.leaseName(), held.token()));
    }
    return this;
  }

  private void send(GroupMessage request) {
    long of = attempt;
    long sentAt = now();
    getContext().pipeToSelf(ask(request), (reply, failure) -> new Answer(of, sentAt, reply));
  }

  private Behavior<Command> onAnswer(Answer answer) {
    loseIfOver();
    if (answer.attempt() != attempt) {
      return this;
    }
    long until = answer.sentAt() + lengthNanos();
    if (answer.reply() instanceof Granted granted && until - now() > 0) {
      hold(new Held(granted.token(), until));
    } else if (answer.reply() instanceof Refused) {
      return held == null ? drop() : lose("was ended by the group");
    } else if (held == null) {
      acquiring.forEach(taken -> taken.completeExceptionally(timeout("acquired")));
      release(); // it may have been granted
    }
    return this;
  }

  private long lengthNanos() {
    long whole = settings.timeoutSettings().getHeartbeatTimeout().toNanos();
    return (long) (whole / (1 + group.settings().maxClockDrift()));
  }

  private void hold(Held next) {
    if (held == null) {
      timers.startTimerWithFixedDelay(
          new Heartbeat(), settings.timeoutSettings().getHeartbeatInterval());
    } else if (next.until() - held.until() <= 0) {
      return;
    }
    held = next;
    publish.accept(next);
    timers.startSingleTimer(new Deadline(), Duration.ofNanos(Math.max(0, next.until() - now())));
    endAcquiring(true);
  }

  private Behavior<Command> onGiveBack(GiveBack giveBack) {
    release()
        .whenComplete(
            (done, failure) -> {
              if (failure == null) {
                giveBack.released().complete(true);
              } else {
                giveBack.released().completeExceptionally(timeout("released"));
              }
            });
    return this;
  }

  private CompletionStage<GroupMessage> release() {
    Release release = new Release(settings.leaseName(), holder, attempt);
    drop(); // first, as the next holder may begin at once
    return ask(release);
  }

  /** A process that was frozen finds other messages before its timer's. */
  private void loseIfOver() {
    if (held != null && now() - held.until() >= 0) {
      lose("could not be renewed in time");
    }
  }

  private Behavior<Command> lose(String why) {
    drop();
    try {
      onLost.accept(
          Optional.of(new LeaseException("the lease " + settings.leaseName() + " " + why)));
    } catch (RuntimeException e) {
      getContext()
          .getLog()
          .error("The callback for the lost lease {} has failed", settings.leaseName(), e);
    }
    return this;
  }

  private Behavior<Command> drop() {
    held = null;
    publish.accept(null);
    attempt++;
    timers.cancelAll();
    endAcquiring(false);
    return this;
  }

  private void endAcquiring(boolean taken) {
    acquiring.forEach(waiter -> waiter.complete(taken));
    acquiring.clear();
  }

  private LeaseTimeoutException timeout(String what) {
    return new LeaseTimeoutException(
        "the lease %s was not %s in time: no majority of the group %s answers"
            .formatted(settings.leaseName(), what, group.settings().group()));
  }

  private CompletionStage<GroupMessage> ask(GroupMessage request) {
    return group.calls.ask(request, settings.timeoutSettings().getOperationTimeout());
  }

  private long now() {
    return group.setup.clock().monotonicNanos();
  }
}
