package dev.troupe.craq.router;

import dev.troupe.craq.CraqException.Reason;
import dev.troupe.craq.Key;
import dev.troupe.craq.Result;
import dev.troupe.craq.Result.Status;
import dev.troupe.craq.chain.Host;
import dev.troupe.craq.protocol.CraqMessage.Answer;
import dev.troupe.craq.protocol.CraqMessage.Done;
import dev.troupe.craq.protocol.CraqMessage.Reply;
import dev.troupe.craq.protocol.RouterInput;
import dev.troupe.craq.protocol.RouterInput.Configure;
import dev.troupe.craq.protocol.RouterInput.Signal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Each node's actor that takes its client's calls to the right members. It keeps nothing on disk.
 */
public final class Router {

  /** In the place of a chain's number. */
  public static final int MANAGER = -1;

  private static final int CALLS_AT_ONCE = 256;

  private final Host host;
  private final Calls calls;
  private final ActorRef<RouterInput> self;
  private final TimerScheduler<RouterInput> timers;
  private final long session;
  private final Route toManager;
  private final List<Route> routes = new ArrayList<>();
  private final ArrayDeque<Call> unrouted = new ArrayDeque<>();

  private Router(
      Host host, Calls calls, ActorRef<RouterInput> self, TimerScheduler<RouterInput> timers) {
    this.timers = timers;
    this.host = host;
    this.calls = calls;
    this.self = self;
    this.session = host.random().nextLong();
    this.toManager = new Route(host, calls, session);
    host.network().register(Host.ROUTER, Reply.class, self);
  }

  static Behavior<RouterInput> create(Host host, Calls calls) {
    return Behaviors.withTimers(
        timers ->
            Behaviors.setup(
                context ->
                    new Router(host, calls, context.getSelf(), timers).waitingForConfiguration()));
  }

  private Behavior<RouterInput> waitingForConfiguration() {
    return state(unrouted::add).onMessage(Configure.class, this::onFirstConfiguration).build();
  }

  private Behavior<RouterInput> routing() {
    return state(this::route).onMessage(Configure.class, this::onConfigure).build();
  }

  private org.apache.pekko.actor.typed.javadsl.BehaviorBuilder<RouterInput> state(
      Consumer<Call> next) {
    return Behaviors.receive(RouterInput.class)
        .onMessage(Reply.class, this::onReply)
        .onMessageEquals(Signal.SUBMITTED, () -> onSubmitted(next))
        .onMessageEquals(Signal.LEASED, this::onLeased)
        .onMessageEquals(Signal.TICK, this::onTick)
        .onSignal(PostStop.class, signal -> onStop());
  }

  private Behavior<RouterInput> onFirstConfiguration(Configure first) {
    if (first.chains().isEmpty()) {
      return Behaviors.same();
    }
    first.chains().forEach(chain -> routes.add(new Route(host, calls, session)));
    onConfigure(first);
    while (!unrouted.isEmpty()) {
      route(unrouted.remove());
    }
    return routing();
  }

  private Behavior<RouterInput> onConfigure(Configure told) {
    told.chains().forEach(chain -> routes.get(chain.number()).configure(chain));
    return Behaviors.same();
  }

  private Behavior<RouterInput> onSubmitted(Consumer<Call> next) {
    if (!timers.isTimerActive(Signal.TICK)) {
      timers.startTimerWithFixedDelay(Signal.TICK, host.settings().tick());
    }
    long deadline = host.now() + host.settings().callTimeout().toNanos();
    calls.take(
        CALLS_AT_ONCE,
        call -> {
          call.deadline = deadline;
          if (call.what instanceof Call.ForManager) {
            toManager.add(call);
          } else {
            next.accept(call);
          }
        },
        self);
    return Behaviors.same();
  }

  private void route(Call call) {
    if (call.what instanceof Call.PageOf page) {
      if (page.chain() < 0 || page.chain() >= routes.size()) {
        calls.fail(call, new IllegalArgumentException("there is no chain " + page.chain()));
      } else {
        routes.get(page.chain()).add(call);
      }
      return;
    }
    Key key =
        call.what instanceof Call.Get get ? get.key() : ((Call.Change) call.what).command().key();
    if (key == null) {
      routeToAll(call);
    } else {
      routes.get(key.chain(routes.size())).add(call);
    }
  }

  private void routeToAll(Call call) {
    List<CompletableFuture<Answer>> parts = new ArrayList<>();
    for (Route route : routes) {
      Call part = calls.admit(call.what);
      part.deadline = call.deadline;
      parts.add(part.answer);
      route.add(part);
    }
    var unused =
        CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new))
            .whenComplete(
                (none, failure) -> {
                  if (failure == null) {
                    calls.complete(call, new Done(Result.of(Status.DONE), null));
                  } else {
                    calls.fail(call, Reason.UNKNOWN_OUTCOME, "not all chains have answered");
                  }
                });
  }

  private Behavior<RouterInput> onReply(Reply reply) {
    if (reply.session() == session) {
      (reply.chain() == MANAGER ? toManager : routes.get(reply.chain())).onReply(reply);
    }
    return Behaviors.same();
  }

  private Behavior<RouterInput> onLeased() {
    routes.forEach(Route::restartReads);
    return Behaviors.same();
  }

  private Behavior<RouterInput> onTick() {
    long now = host.now();
    toManager.onTick(now);
    routes.forEach(route -> route.onTick(now));
    while (!unrouted.isEmpty() && now - unrouted.peek().deadline >= 0) {
      calls.giveUp(unrouted.remove(), "this node has not heard of any chains from the manager");
    }
    host.outbox().onTick();
    if (unrouted.isEmpty() && toManager.isIdle() && routes.stream().allMatch(Route::isIdle)) {
      timers.cancel(Signal.TICK);
    }
    return Behaviors.same();
  }

  private Behavior<RouterInput> onStop() {
    calls.close();
    unrouted.forEach(call -> calls.giveUp(call, "the node has stopped"));
    Stream.concat(Stream.of(toManager), routes.stream())
        .forEach(route -> route.end(all -> true, "has not answered before the node's stop"));
    return Behaviors.same();
  }
}
