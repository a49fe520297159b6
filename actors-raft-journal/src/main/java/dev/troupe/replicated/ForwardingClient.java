package dev.troupe.replicated;

import dev.troupe.raft.CallFailure;
import dev.troupe.replicated.NodeMessage.Forward;
import dev.troupe.replicated.NodeMessage.Forwarded;
import dev.troupe.replicated.NodeMessage.NotForwarded;
import dev.troupe.replicated.protocol.Parts;
import dev.troupe.replicated.protocol.Transport;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * On a node without a member: asks one member's {@link Gateway}, and the next when that one fails.
 */
final class ForwardingClient extends AbstractBehavior<ForwardingClient.Command> {
  static final String NAME = "replicated-client";

  /** Below the 3,072 messages that Artery queues for one node. */
  private static final int MAX_OPEN = 2_048;

  interface Command {}

  record Ask(boolean query, byte[] request, long nanos, Consumer<GroupAccess.Outcome> then)
      implements Command {}

  private record Overdue(long id) implements Command {}

  private record Open(Ask ask, int member, SortedMap<Integer, byte[]> parts) {}

  private final TimerScheduler<Command> timers;
  private final GroupSetup setup;
  private final Supplier<Map<String, String>> members;
  private final Map<Long, Open> open = new HashMap<>();
  private int member;
  private long lastId;

  private ForwardingClient(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      GroupSetup setup,
      Supplier<Map<String, String>> members) {
    super(context);
    this.timers = timers;
    this.setup = setup;
    this.members = members;
    this.member = setup.random().nextInt(members.get().size());
    this.lastId = setup.firstId();
  }

  static Behavior<Command> create(GroupSetup setup, Supplier<Map<String, String>> members) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(timers -> new ForwardingClient(context, timers, setup, members)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Ask.class, this::onAsk)
        .onMessage(Forwarded.class, this::onPart)
        .onMessage(
            NotForwarded.class, failed -> fail(failed.id(), CallFailure.valueOf(failed.failure())))
        .onMessage(Overdue.class, late -> fail(late.id(), CallFailure.UNKNOWN_OUTCOME))
        .build();
  }

  private Behavior<Command> onAsk(Ask ask) {
    if (open.size() >= MAX_OPEN) {
      ask.then().accept(new GroupAccess.Outcome(null, CallFailure.BUSY));
      return this;
    }
    long id = ++lastId;
    open.put(id, new Open(ask, member, new TreeMap<>()));
    long nanos = Math.min(ask.nanos(), setup.settings().memberTimeout().toNanos());
    timers.startSingleTimer(new Overdue(id), Duration.ofNanos(nanos));
    List<String> addresses = List.copyOf(members.get().values());
    Transport transport = setup.transport();
    transport.send(
        addresses.get(member % addresses.size()),
        Gateway.NAME,
        new Forward(transport.address(), id, ask.query(), ask.request()));
    return this;
  }

  private Behavior<Command> onPart(Forwarded part) {
    Open asked = open.get(part.id());
    if (asked != null) {
      asked.parts().put(part.part(), part.bytes());
      if (asked.parts().size() == part.parts()) {
        end(part.id(), new GroupAccess.Outcome(Parts.join(asked.parts().values()), null));
      }
    }
    return this;
  }

  private Behavior<Command> fail(long id, CallFailure why) {
    Open asked = open.get(id);
    if (asked != null) {
      if (asked.member() == member) {
        member = (member + 1) % members.get().size();
      }
      end(id, new GroupAccess.Outcome(null, why));
    }
    return this;
  }

  private void end(long id, GroupAccess.Outcome outcome) {
    timers.cancel(new Overdue(id));
    open.remove(id).ask().then().accept(outcome);
  }
}
