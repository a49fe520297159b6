package dev.troupe.aurora.volume;

import dev.troupe.aurora.volume.VolumeException.Reason;
import dev.troupe.aurora.volume.VolumeMessage.Described;
import dev.troupe.aurora.volume.VolumeMessage.Order;
import dev.troupe.net.ResendBackoff;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Sends an operator's calls to the manager until they are answered. */
final class AdminClient implements VolumeAdmin {
  static final String NAME = "aurora-admin";
  private static final int MOST_CALLS = 1024;

  interface Input {}

  private enum Signal implements Input {
    REPEAT
  }

  private record Call(
      Order order, long deadline, ResendBackoff backoff, CompletableFuture<VolumeStatus> to)
      implements Input {}

  private final Host host;
  private final ActorRef<Input> actor;
  private final AtomicLong numbers;

  /** Only the actor touches it. */
  private final Map<Long, Call> calls = new LinkedHashMap<>();

  AdminClient(Host host, VolumeNode.Spawner spawner) {
    this.host = host;
    numbers = new AtomicLong(host.life / 2);
    actor = spawner.spawn(Behaviors.withTimers(this::serving), NAME, Props.empty());
    host.network.register(NAME, Described.class, actor);
  }

  @Override
  public CompletionStage<VolumeStatus> status() {
    return call(Order.Kind.STATUS, "");
  }

  @Override
  public CompletionStage<VolumeStatus> drain(String node) {
    return call(Order.Kind.DRAIN, node);
  }

  @Override
  public CompletionStage<VolumeStatus> undrain(String node) {
    return call(Order.Kind.UNDRAIN, node);
  }

  private CompletionStage<VolumeStatus> call(Order.Kind kind, String node) {
    Order order =
        new Order(host.node, numbers.incrementAndGet(), kind, Objects.requireNonNull(node));
    Call call = new Call(order, host.deadline(), new ResendBackoff(), new CompletableFuture<>());
    actor.tell(call);
    return call.to();
  }

  private Behavior<Input> serving(TimerScheduler<Input> timers) {
    return Behaviors.receiveMessage(
        input -> {
          if (input instanceof Call call) {
            begin(call);
          } else if (input instanceof Described answer) {
            Optional.ofNullable(calls.remove(answer.call()))
                .ifPresent(call -> call.to().complete(answer.status()));
          } else {
            List.copyOf(calls.values()).forEach(this::repeat);
          }
          if (!calls.isEmpty() && !timers.isTimerActive(Signal.REPEAT)) {
            timers.startSingleTimer(Signal.REPEAT, host.settings.tick().multipliedBy(2));
          }
          return Behaviors.same();
        });
  }

  private void begin(Call call) {
    if (calls.size() < MOST_CALLS) {
      calls.put(call.order().call(), call);
      host.sendToManager(call.order());
    } else {
      fail(call, MOST_CALLS + " calls are already waiting for the manager");
    }
  }

  private void repeat(Call call) {
    if (host.now() > call.deadline()) {
      calls.remove(call.order().call());
      fail(call, "the manager has not answered in time");
    } else if (call.backoff().tick(host.manager())) {
      host.sendToManager(call.order());
    }
  }

  private static void fail(Call call, String why) {
    call.to().completeExceptionally(new VolumeException(Reason.UNAVAILABLE, why));
  }
}
