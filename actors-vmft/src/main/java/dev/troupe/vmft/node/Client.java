package dev.troupe.vmft.node;

import dev.troupe.net.PendingCalls;
import dev.troupe.net.PendingCalls.Pending;
import dev.troupe.vmft.VmException;
import dev.troupe.vmft.VmException.Reason;
import dev.troupe.vmft.protocol.ClientInput;
import dev.troupe.vmft.protocol.Host;
import dev.troupe.vmft.protocol.VmMessage.Answer;
import dev.troupe.vmft.protocol.VmMessage.Order;
import dev.troupe.vmft.protocol.VmMessage.Refused;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** Carries one node's calls to the arbiter, and repeats each until it is answered. */
public final class Client extends AbstractBehavior<ClientInput> {
  public static final String NAME = "vm-client";
  private static final int REPEAT_TICKS = 2;
  private static final int MAX_CALLS = 1024;

  /**
   * One call.
   *
   * @param isFinal an answer for which it says false is asked for again
   * @param late the message when the limit has passed
   */
  record Call(
      Order order,
      Duration limit,
      Predicate<Answer> isFinal,
      Supplier<String> late,
      CompletableFuture<Answer> answer)
      implements ClientInput {}

  private enum Signal implements ClientInput {
    TICK
  }

  private record Open(Call call, long since) {}

  private final Host host;
  private final Runnable onTick;
  private final PendingCalls<Open> calls = new PendingCalls<>();
  private long ticks;

  private Client(ActorContext<ClientInput> context, Host host, Runnable onTick) {
    super(context);
    this.host = host;
    this.onTick = onTick;
    host.network().register(NAME, Answer.class, context.getSelf());
  }

  static Behavior<ClientInput> create(Host host, Runnable onTick) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(Signal.TICK, host.settings().tick());
          return Behaviors.setup(context -> new Client(context, host, onTick));
        });
  }

  @Override
  public Receive<ClientInput> createReceive() {
    return newReceiveBuilder()
        .onMessage(Call.class, this::onCall)
        .onMessage(Answer.class, this::onAnswer)
        .onMessageEquals(Signal.TICK, this::onTick)
        .build();
  }

  private Behavior<ClientInput> onCall(Call call) {
    if (calls.size() >= MAX_CALLS) {
      fail(call, Reason.REFUSED, MAX_CALLS + " calls are waiting on this node");
    } else {
      calls.add(
          call.order().id(),
          new Open(call, ticks),
          ticks + host.settings().ticks(call.limit()) + 1);
      host.sendToArbiter(call.order());
    }
    return this;
  }

  private Behavior<ClientInput> onAnswer(Answer answer) {
    Pending<Open> open = calls.get(answer.order());
    if (open == null) {
      return this;
    }
    open.heard();
    Call call = open.call().call();
    try {
      if (answer instanceof Refused refused) {
        fail(call, refused.reason(), refused.message());
      } else if (call.isFinal().test(answer)) {
        call.answer().complete(answer);
      }
    } catch (RuntimeException e) { // of a user's condition
      call.answer().completeExceptionally(e);
    }
    if (call.answer().isDone()) {
      calls.remove(answer.order());
    }
    return this;
  }

  private Behavior<ClientInput> onTick() {
    ticks++;
    calls.tick(
        ticks,
        open -> fail(open.call(), Reason.UNAVAILABLE, open.call().late().get()),
        this::repeat);
    onTick.run();
    return this;
  }

  private void repeat(Pending<Open> pending) {
    Open open = pending.call();
    if ((ticks - open.since()) % REPEAT_TICKS == 0 && pending.isDue(host.arbiter().get())) {
      host.sendToArbiter(open.call().order());
    }
  }

  private static void fail(Call call, Reason reason, String message) {
    call.answer().completeExceptionally(new VmException(reason, message));
  }
}
