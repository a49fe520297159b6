package dev.troupe.replicated;

import dev.troupe.replicated.protocol.GroupMessage;
import dev.troupe.replicated.protocol.GroupMessage.Expire;
import dev.troupe.replicated.protocol.GroupMessage.Granted;
import dev.troupe.replicated.protocol.GroupMessage.Leases;
import dev.troupe.replicated.protocol.GroupMessage.ListLeases;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * On the leader's node: ends a lease whose version it has seen unchanged for the lease's whole
 * time. It counts on its own monotonic clock, from a moment after the holder began to count. So no
 * time of day matters, and a new leader only lets a lease last longer. While there is no lease, it
 * rests until the next commit.
 */
final class LeaseExpirer extends AbstractBehavior<LeaseExpirer.Command> {
  sealed interface Command {}

  private record Leads(boolean now) implements Command {}

  private record Check() implements Command {}

  /** Has the stage of the first commit that the reply may lack. */
  private record Seen(GroupMessage reply, CompletableFuture<Void> nextCommit) implements Command {}

  private record Committed() implements Command {}

  private final ReplicatedGroup group;
  private final TimerScheduler<Command> timers;
  private boolean leading;
  private boolean looking;

  /** By version, which no two leases share. */
  private Map<Long, Long> firstSeenAt = Map.of();

  private LeaseExpirer(
      ActorContext<Command> context, TimerScheduler<Command> timers, ReplicatedGroup group) {
    super(context);
    this.group = group;
    this.timers = timers;
    ActorRef<Command> self = context.getSelf();
    group.subscribe(now -> self.tell(new Leads(now.term() > 0)));
  }

  static Behavior<Command> create(ReplicatedGroup group) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new LeaseExpirer(context, timers, group)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Leads.class, this::onLeads)
        .onMessage(Check.class, check -> onCheck())
        .onMessage(Seen.class, this::onSeen)
        .onMessage(Committed.class, committed -> keepLooking())
        .build();
  }

  private Behavior<Command> onLeads(Leads leads) {
    leading = leads.now();
    timers.cancelAll();
    return keepLooking();
  }

  private Behavior<Command> keepLooking() {
    if (leading && !timers.isTimerActive(new Check())) {
      timers.startTimerWithFixedDelay(new Check(), group.settings().checkInterval());
    }
    return this;
  }

  private Behavior<Command> onCheck() {
    if (!looking) {
      looking = true;
      CompletableFuture<Void> next = group.nextCommit();
      getContext().pipeToSelf(ask(new ListLeases()), (reply, failure) -> new Seen(reply, next));
    }
    return this;
  }

  private Behavior<Command> onSeen(Seen seen) {
    if (seen.reply() instanceof Leases leases) {
      long now = group.setup.clock().monotonicNanos();
      Map<Long, Long> still = new HashMap<>();
      for (Granted lease : leases.all()) {
        long since = firstSeenAt.getOrDefault(lease.version(), now);
        still.put(lease.version(), since);
        if (TimeUnit.NANOSECONDS.toMillis(now - since) >= lease.request().millis()) {
          ask(new Expire(lease.request().lease(), lease.version()));
        }
      }
      firstSeenAt = still;
      if (still.isEmpty() && !seen.nextCommit().isDone()) {
        timers.cancelAll();
        getContext().pipeToSelf(seen.nextCommit(), (done, failure) -> new Committed());
      }
    }
    looking = false;
    return this;
  }

  private CompletionStage<GroupMessage> ask(GroupMessage request) {
    return group.calls.ask(request, group.settings().memberTimeout());
  }
}
