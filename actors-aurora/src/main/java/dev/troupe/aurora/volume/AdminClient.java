package dev.troupe.aurora.volume;

import dev.troupe.aurora.volume.VolumeException.Reason;
import dev.troupe.aurora.volume.VolumeMessage.AcceptLoss;
import dev.troupe.aurora.volume.VolumeMessage.Described;
import dev.troupe.aurora.volume.VolumeMessage.LossReported;
import dev.troupe.aurora.volume.VolumeMessage.Order;
import dev.troupe.aurora.volume.VolumeMessage.Refused;
import dev.troupe.aurora.volume.VolumeMessage.ToAdmin;
import dev.troupe.aurora.volume.VolumeMessage.ToManager;
import dev.troupe.aurora.volume.VolumeMessage.Working;
import dev.troupe.net.PendingCalls;
import dev.troupe.net.PendingCalls.Pending;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.annotation.InternalApi;

/**
 * Sends an operator's calls to the manager until they are answered. One request for the status is
 * under way at a time, and the calls that come meanwhile share the next. Else polls would pile up
 * before the heartbeats of a slow manager.
 */
@InternalApi
public final class AdminClient implements VolumeAdmin {
  public static final String NAME = "aurora-admin";
  private static final int MAX_CALLS = 1024;

  interface Input {}

  private enum Signal implements Input {
    REPEAT
  }

  private record Caller(Consumer<ToAdmin> answer, Consumer<Exception> failure) {}

  private record Call(long number, ToManager order, long deadline, Caller to) implements Input {
    boolean isStatus() {
      return order instanceof Order it && it.kind() == Order.Kind.STATUS;
    }
  }

  private final Host host;
  private final ActorRef<Input> actor;
  private final AtomicLong numbers;

  /** Only the actor touches it. */
  private final PendingCalls<Call> calls = new PendingCalls<>();

  /** The call whose request for the status was sent last. */
  private long asking;

  AdminClient(Host host, VolumeNode.Spawner spawner) {
    this.host = host;
    numbers = new AtomicLong(host.incarnation / 2);
    actor = spawner.spawn(Behaviors.withTimers(this::serving), NAME, Props.empty());
    host.network.register(NAME, ToAdmin.class, actor);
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

  @Override
  public CompletionStage<VolumeLoss> acceptLoss(List<String> lost, boolean dryRun) {
    AcceptLoss order =
        new AcceptLoss(host.node, numbers.incrementAndGet(), List.copyOf(lost), dryRun);
    return call(order.call(), order, answer -> ((LossReported) answer).loss());
  }

  private CompletionStage<VolumeStatus> call(Order.Kind kind, String node) {
    Order order =
        new Order(host.node, numbers.incrementAndGet(), kind, Objects.requireNonNull(node));
    return call(order.call(), order, answer -> ((Described) answer).status());
  }

  private <T> CompletionStage<T> call(long number, ToManager order, Function<ToAdmin, T> read) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Caller to =
        new Caller(answer -> result.complete(read.apply(answer)), result::completeExceptionally);
    Call call = new Call(number, order, host.deadline(), to);
    actor.tell(call);
    return result;
  }

  private Behavior<Input> serving(TimerScheduler<Input> timers) {
    return Behaviors.receiveMessage(
        input -> {
          if (input instanceof Call call) {
            begin(call);
          } else if (input instanceof ToAdmin answer) {
            Optional.ofNullable(calls.get(answer.call())).ifPresent(call -> onAnswer(call, answer));
          } else {
            calls.tick(
                host.now(),
                call -> fail(call, "the manager has not answered in time"),
                this::repeat);
          }
          askForStatus();
          if (calls.size() > 0 && !timers.isTimerActive(Signal.REPEAT)) {
            timers.startSingleTimer(Signal.REPEAT, host.settings.tick().multipliedBy(2));
          }
          return Behaviors.same();
        });
  }

  private void begin(Call call) {
    if (calls.size() < MAX_CALLS) {
      calls.add(call.number(), call, call.deadline() + 1);
      if (!call.isStatus()) {
        host.sendToManager(call.order());
      }
    } else {
      fail(call, MAX_CALLS + " calls are already waiting for the manager");
    }
  }

  private void askForStatus() {
    if (calls.get(asking) == null) {
      calls.calls().stream()
          .filter(Call::isStatus)
          .reduce((older, newer) -> newer)
          .ifPresent(
              call -> {
                asking = call.number();
                host.sendToManager(call.order());
              });
    }
  }

  private void onAnswer(Pending<Call> pending, ToAdmin answer) {
    Call call = pending.call();
    if (answer instanceof Working) {
      pending.extend(host.deadline() + 1);
      return;
    }
    if (call.isStatus()) {
      calls.calls().stream()
          .takeWhile(it -> it.number() != call.number())
          .filter(Call::isStatus)
          .forEach(earlier -> end(earlier, answer));
    }
    end(call, answer);
  }

  private void end(Call call, ToAdmin answer) {
    calls.remove(call.number());
    if (answer instanceof Refused refused) {
      call.to().failure().accept(new IllegalStateException(refused.why()));
    } else {
      call.to().answer().accept(answer);
    }
  }

  private void repeat(Pending<Call> pending) {
    Call call = pending.call();
    if ((!call.isStatus() || call.number() == asking) && pending.isDue(host.manager())) {
      host.sendToManager(call.order());
    }
  }

  private static void fail(Call call, String why) {
    call.to().failure().accept(new VolumeException(Reason.UNAVAILABLE, why));
  }
}
