package dev.troupe.replicated;

import dev.troupe.journal.stream.EventCodec;
import dev.troupe.replicated.NodeMessage.Deliver;
import dev.troupe.replicated.NodeMessage.Delivered;
import dev.troupe.replicated.NodeMessage.NotDelivered;
import dev.troupe.replicated.NodeMessage.Ping;
import dev.troupe.replicated.NodeMessage.Pong;
import dev.troupe.replicated.protocol.GroupMessage;
import dev.troupe.replicated.protocol.GroupMessage.Active;
import dev.troupe.replicated.protocol.GroupMessage.Claim;
import dev.troupe.replicated.protocol.GroupMessage.FindActive;
import dev.troupe.replicated.protocol.RunningActor;
import dev.troupe.replicated.protocol.SingletonPaths;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.BehaviorBuilder;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Starts and stops a singleton on one node.
 *
 * <pre>
 * standby  -- the member leads ------------------------------&gt; claiming
 * claiming -- the claim is committed -------------------------&gt; Running
 * Running  -- the lead is lost, or a later token is claimed --&gt; stopping
 * stopping -- the singleton has stopped ----------------------&gt; standby
 * </pre>
 *
 * <p>An idle run asks the group nothing. Only the leader of a later term can claim a later token,
 * and by then this node's member has stepped down or failed, or is about to.
 */
final class SingletonHost {
  interface Command {}

  private record Claimed(Claim claim, GroupMessage reply) implements Command {}

  /** Work of a run that waits for the group. */
  private record Request(long token, Runnable confirmed, Runnable refused) implements Command {}

  /** The reply is null if the group has not answered. */
  private record Checked(long token, GroupMessage reply) implements Command {}

  private record Tick() implements Command {}

  private record Stopped() implements Command {}

  private record Run(long token, ActorRef<Command> host) implements Activation {
    @Override
    public void whenConfirmed(Runnable action) {
      host.tell(new Request(token, action, () -> {}));
    }
  }

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final ReplicatedGroup group;
  private final String name;
  private final String proxyName;
  private final Function<Activation, Behavior<?>> behavior;
  private final EventCodec codec;
  private long term;
  private long attempts;

  private SingletonHost(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ReplicatedGroup group,
      String name,
      Function<Activation, Behavior<?>> behavior) {
    this.context = context;
    this.timers = timers;
    this.group = group;
    this.name = name;
    this.proxyName = SingletonPaths.proxy(name);
    this.behavior = behavior;
    this.codec = new EventCodec(group.system.classicSystem());
  }

  static Behavior<Command> create(
      ReplicatedGroup group, String name, Function<Activation, Behavior<?>> behavior) {
    return Behaviors.withTimers(
        timers ->
            Behaviors.setup(
                context -> new SingletonHost(context, timers, group, name, behavior).standby()));
  }

  private Behavior<Command> standby() {
    if (term != 0) {
      timers.startSingleTimer(new Tick(), group.settings().checkInterval());
    }
    return inactive(
        Behaviors.receive(Command.class).onMessage(Tick.class, tick -> claiming()), this::claiming);
  }

  private Behavior<Command> claiming() {
    if (term == 0) {
      return standby();
    }
    Claim claim = new Claim(name, group.setup.transport().address(), term, ++attempts);
    context.pipeToSelf(
        group.calls.ask(claim, group.settings().operationTimeout()),
        (reply, failure) -> new Claimed(claim, reply));
    return inactive(
        Behaviors.receive(Command.class)
            .onMessage(Claimed.class, claimed -> claimed.claim().equals(claim), this::onClaimed),
        this::claiming);
  }

  private Behavior<Command> onClaimed(Claimed claimed) {
    if (claimed.reply() instanceof Active active && active.claim().equals(claimed.claim())) {
      return new Running(active.token());
    }
    return standby();
  }

  /** The next run on this node begins only after the last has ended. */
  private Behavior<Command> stopping() {
    return inactive(
        Behaviors.receive(Command.class).onMessage(Stopped.class, stopped -> claiming()),
        Behaviors::same);
  }

  private Behavior<Command> inactive(
      BehaviorBuilder<Command> own, Supplier<Behavior<Command>> onNewTerm) {
    return own.onMessage(Leadership.class, now -> isNews(now) ? onNewTerm.get() : Behaviors.same())
        .onMessage(Deliver.class, deliver -> answer(deliver.from(), new NotDelivered(deliver.id())))
        .onAnyMessage(ofAnotherState -> Behaviors.same())
        .build();
  }

  private boolean isNews(Leadership now) {
    boolean news = now.term() != term;
    term = now.term();
    return news;
  }

  private Behavior<Command> answer(String proxy, NodeMessage message) {
    group.setup.transport().send(proxy, proxyName, message);
    return Behaviors.same();
  }

  /**
   * Gives the singleton a request only after a linearizable read, begun after the request came in,
   * has found this run's token (Raft, §8). One read serves all that came while the last was under
   * way.
   */
  private final class Running extends AbstractBehavior<Command> {
    private final long token;
    private final ActorRef<Object> singleton;
    private List<Request> waiting = new ArrayList<>();
    private List<Request> checking = List.of();
    private boolean asked;

    Running(long token) {
      super(context);
      this.token = token;
      Activation run = new Run(token, context.getSelf());
      singleton =
          context.spawn(
              RunningActor.around(
                  Behaviors.setup(own -> RunningActor.untyped(behavior.apply(run)))),
              Long.toString(token));
      context.watchWith(singleton, new Stopped());
      context.getLog().info("{} runs on this node, with token {}", name, token);
    }

    @Override
    public Receive<Command> createReceive() {
      return newReceiveBuilder()
          .onMessage(Request.class, request -> request.token() == token, this::onRequest)
          .onMessage(Checked.class, checked -> checked.token() == token, this::onChecked)
          .onMessage(Deliver.class, this::onDeliver)
          .onMessage(
              Ping.class,
              ping -> answer(ping.from(), new Pong(group.setup.transport().address(), token)))
          .onMessage(
              Leadership.class, now -> isNews(now) ? stop("its member has lost the lead") : this)
          .onMessage(Stopped.class, stopped -> end("it has stopped by itself", standby()))
          .onAnyMessage(ofAnotherRun -> this)
          .build();
    }

    private Behavior<Command> onDeliver(Deliver deliver) {
      Runnable confirmed =
          () -> {
            singleton.tell(codec.fromBytes(deliver.message()));
            answer(deliver.from(), new Delivered(deliver.id(), token));
          };
      return onRequest(
          new Request(
              token, confirmed, () -> answer(deliver.from(), new NotDelivered(deliver.id()))));
    }

    private Behavior<Command> onRequest(Request request) {
      if (waiting.size() < group.settings().maxWaiting()) {
        waiting.add(request);
      } else {
        request.refused().run();
      }
      return check();
    }

    private Behavior<Command> check() {
      if (!asked) {
        asked = true;
        checking = waiting;
        waiting = new ArrayList<>();
        context.pipeToSelf(
            group.calls.ask(new FindActive(name), group.settings().operationTimeout()),
            (reply, failure) -> new Checked(token, reply));
      }
      return this;
    }

    private Behavior<Command> onChecked(Checked checked) {
      if (!(checked.reply() instanceof Active active) || active.token() != token) {
        return stop("the group does not confirm its token");
      }
      checking.forEach(this::carryOut);
      checking = List.of();
      asked = false;
      return waiting.isEmpty() ? this : check();
    }

    private void carryOut(Request request) {
      try {
        request.confirmed().run();
      } catch (Exception e) {
        context.getLog().error("A request for {} is dropped", name, e);
      }
    }

    private Behavior<Command> stop(String why) {
      context.stop(singleton);
      return end(why, stopping());
    }

    private Behavior<Command> end(String why, Behavior<Command> next) {
      context.getLog().info("{} with token {} ends: {}", name, token, why);
      checking.forEach(request -> request.refused().run());
      waiting.forEach(request -> request.refused().run());
      return next;
    }
  }
}
