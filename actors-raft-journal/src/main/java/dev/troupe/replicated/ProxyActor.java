package dev.troupe.replicated;

import dev.troupe.replicated.NodeMessage.Deliver;
import dev.troupe.replicated.NodeMessage.Delivered;
import dev.troupe.replicated.NodeMessage.NotDelivered;
import dev.troupe.replicated.NodeMessage.Ping;
import dev.troupe.replicated.NodeMessage.Pong;
import dev.troupe.replicated.protocol.GroupMessage;
import dev.troupe.replicated.protocol.GroupMessage.Active;
import dev.troupe.replicated.protocol.GroupMessage.FindActive;
import dev.troupe.replicated.protocol.SingletonPaths;
import dev.troupe.replicated.protocol.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Behind a {@link SingletonProxy}. It sends only to a host that has answered lately: a message that
 * went to a dead node has an unknown outcome, while one that waited here can go to the next.
 */
final class ProxyActor extends AbstractBehavior<ProxyActor.Command> {
  private static final Duration CHECK_AGAIN = Duration.ofMillis(100);

  /** Well below the 3,072 messages that Artery queues for one node. */
  private static final int MAX_UNDER_WAY = 1_024;

  interface Command {}

  record Send(byte[] message, Duration timeout, CompletableFuture<SingletonReply<Done>> outcome)
      implements Command {}

  private record Found(GroupMessage reply) implements Command {}

  private record Overdue(long id) implements Command {}

  private record Check() implements Command {}

  private final TimerScheduler<Command> timers;
  private final ReplicatedGroup group;
  private final Transport transport;
  private final String name;
  private final String hostName;
  private final NavigableMap<Long, Send> waiting = new TreeMap<>();
  private final NavigableMap<Long, Send> underWay = new TreeMap<>();
  private Pong host = new Pong("", 0);
  private boolean hostServes;
  private long heardAt;
  private boolean looking;
  private long lastId;

  private ProxyActor(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ReplicatedGroup group,
      String name) {
    super(context);
    this.timers = timers;
    this.group = group;
    this.transport = group.setup.transport();
    this.name = name;
    this.hostName = SingletonPaths.host(name);
    this.lastId = group.setup.firstId();
  }

  static Behavior<Command> create(ReplicatedGroup group, String name) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new ProxyActor(context, timers, group, name)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Send.class, this::onSend)
        .onMessage(Delivered.class, this::onDelivered)
        .onMessage(NotDelivered.class, this::onNotDelivered)
        .onMessage(Found.class, this::onFound)
        .onMessage(Pong.class, this::onPong)
        .onMessage(Overdue.class, late -> giveUp(List.of(late.id())))
        .onMessage(Check.class, check -> goOn())
        .onSignal(
            PostStop.class,
            stop ->
                giveUp(
                    Stream.concat(underWay.keySet().stream(), waiting.keySet().stream()).toList()))
        .build();
  }

  private Behavior<Command> onSend(Send send) {
    if (waiting.size() >= group.settings().maxWaiting()) {
      send.outcome().complete(new SingletonReply.NobodyActive<>());
      return this;
    }
    waiting.put(++lastId, send);
    timers.startSingleTimer(new Overdue(lastId), send.timeout());
    return goOn();
  }

  private Behavior<Command> goOn() {
    boolean heard = hostServes && now() - heardAt < CHECK_AGAIN.toNanos();
    while (heard && !waiting.isEmpty() && underWay.size() < MAX_UNDER_WAY) {
      Map.Entry<Long, Send> next = waiting.pollFirstEntry();
      underWay.put(next.getKey(), next.getValue());
      transport.send(
          host.address(),
          hostName,
          new Deliver(transport.address(), next.getKey(), next.getValue().message()));
    }
    if (!(waiting.isEmpty() && underWay.isEmpty()) && !timers.isTimerActive(new Check())) {
      timers.startSingleTimer(new Check(), CHECK_AGAIN);
      if (!heard && !looking) {
        looking = true;
        getContext()
            .pipeToSelf(
                group.calls.ask(new FindActive(name), group.settings().memberTimeout()),
                (reply, failure) -> new Found(reply));
      }
    }
    return this;
  }

  private Behavior<Command> onFound(Found found) {
    looking = false;
    if (found.reply() instanceof Active active) {
      transport.send(active.claim().address(), hostName, new Ping(transport.address()));
    }
    return this;
  }

  private Behavior<Command> onPong(Pong pong) {
    if (pong.token() < host.token()) {
      return this;
    }
    if (pong.token() > host.token()) {
      giveUp(List.copyOf(underWay.keySet()));
    }
    host = pong;
    hostServes = true;
    heardAt = now();
    return goOn();
  }

  private Behavior<Command> onDelivered(Delivered delivered) {
    Send send = underWay.remove(delivered.id());
    if (send != null) {
      heardAt = now();
      timers.cancel(new Overdue(delivered.id()));
      send.outcome().complete(new SingletonReply.Answered<>(Done.done(), delivered.token()));
    }
    return goOn();
  }

  private Behavior<Command> onNotDelivered(NotDelivered refused) {
    Send send = underWay.remove(refused.id());
    if (send != null) {
      hostServes = false;
      waiting.put(refused.id(), send);
    }
    return goOn();
  }

  private Behavior<Command> giveUp(List<Long> ids) {
    for (Long id : ids) {
      timers.cancel(new Overdue(id));
      if (underWay.containsKey(id)) {
        underWay.remove(id).outcome().complete(new SingletonReply.OutcomeUnknown<>());
      } else if (waiting.containsKey(id)) {
        waiting.remove(id).outcome().complete(new SingletonReply.NobodyActive<>());
      }
    }
    return this;
  }

  private long now() {
    return group.setup.clock().monotonicNanos();
  }
}
