package dev.troupe.shards.router;

import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Takes a node's calls to the groups that have their keys. {@link Routing} decides. */
public final class Router extends AbstractBehavior<Router.Command> {
  public sealed interface Command {}

  public record Submit(List<? extends Call> calls) implements Command {}

  /** The first group has refused a plain call, as the store has become sharded. */
  public record Returned(Call call) implements Command {}

  /** A plain call has failed since then. */
  public record Failed(Object source) implements Command {}

  /** No plain call is under way any more. */
  public record Drained() implements Command {}

  private record Answered(Runnable reaction) implements Command {}

  private record Advance() implements Command {}

  private record Tick() implements Command {}

  private final TimerScheduler<Command> timers;
  private final Duration tick;
  private final Jobs jobs;
  private final Routing routing;

  /** New calls, which must not overtake the plain ones that may still return. */
  private final List<Call> held = new ArrayList<>();

  private boolean drained;
  private boolean advancing;
  private boolean ticking;

  private Router(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Groups groups,
      AtomicInteger waiting) {
    super(context);
    ActorRef<Command> self = context.getSelf();
    this.timers = timers;
    this.tick = groups.setup.settings().retryInterval();
    this.jobs = new Jobs(new Requests(groups.setup), waiting);
    this.routing =
        new Routing(new GroupCalls(groups, reaction -> self.tell(new Answered(reaction))), jobs);
  }

  public static Behavior<Command> create(Groups groups, AtomicInteger waiting) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new Router(context, timers, groups, waiting)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Answered.class, answered -> act(answered.reaction()))
        .onMessage(Submit.class, submit -> act(() -> submit.calls().forEach(this::take)))
        .onMessage(Advance.class, advance -> onAdvance())
        .onMessage(Tick.class, due -> act(this::onTick))
        .onMessage(Returned.class, returned -> act(() -> jobs.add(returned.call())))
        .onMessage(Failed.class, failed -> act(() -> failHeld(failed.source())))
        .onMessage(Drained.class, all -> act(this::onDrained))
        .build();
  }

  /** What has queued up in the mailbox goes on together. */
  private Behavior<Command> act(Runnable action) {
    action.run();
    if (!advancing) {
      advancing = true;
      getContext().getSelf().tell(new Advance());
    }
    return this;
  }

  private Behavior<Command> onAdvance() {
    advancing = false;
    routing.advance();
    jobs.wakeCallers();
    if (!ticking && !routing.isIdle()) {
      ticking = true;
      timers.startSingleTimer(new Tick(), tick);
    }
    return this;
  }

  private void onTick() {
    ticking = false;
    routing.tick();
  }

  private void take(Call call) {
    if (drained) {
      jobs.add(call);
    } else {
      held.add(call);
    }
  }

  private void failHeld(Object source) {
    held.stream()
        .filter(call -> call.source() == source)
        .forEach(call -> jobs.fail(call, CallFailure.EARLIER_CALL_FAILED));
    held.removeIf(call -> call.source() == source);
  }

  private void onDrained() {
    drained = true;
    held.forEach(jobs::add);
    held.clear();
  }
}
