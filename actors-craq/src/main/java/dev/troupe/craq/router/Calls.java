package dev.troupe.craq.router;

import dev.troupe.craq.CraqException;
import dev.troupe.craq.CraqException.Reason;
import dev.troupe.craq.chain.Host;
import dev.troupe.craq.protocol.CraqMessage.Answer;
import dev.troupe.craq.protocol.RouterInput;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Where clients on any thread leave their calls for the router. It bounds what they may wait for.
 */
final class Calls {
  private final Host host;
  private final Queue<Call> submitted = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean told = new AtomicBoolean();
  private volatile boolean closed;

  Calls(Host host) {
    this.host = host;
  }

  CompletableFuture<Answer> submit(Call.What what, ActorRef<RouterInput> router) {
    Call call = admit(what);
    if (host.meters().waitingBytes.get() > host.settings().maxWaitingBytes()) {
      fail(call, Reason.OVERLOADED, "too many calls wait on this node");
      return call.answer;
    }
    submitted.add(call);
    if (closed) {
      close();
    } else if (!told.getAndSet(true)) {
      router.tell(RouterInput.Signal.SUBMITTED);
    }
    return call.answer;
  }

  Call admit(Call.What what) {
    Call call = new Call(what);
    host.meters().waitingBytes.addAndGet(call.size);
    return call;
  }

  /** Takes at most so many, so that a stream of calls keeps no answer waiting. */
  void take(int max, Consumer<Call> route, ActorRef<RouterInput> router) {
    told.set(false);
    for (int taken = 0; taken < max; taken++) {
      Call call = submitted.poll();
      if (call == null) {
        return;
      }
      route.accept(call);
    }
    if (!told.getAndSet(true)) {
      router.tell(RouterInput.Signal.SUBMITTED);
    }
  }

  void complete(Call call, Answer answer) {
    host.meters().waitingBytes.addAndGet(-call.size);
    call.answer.complete(answer);
  }

  void fail(Call call, Reason reason, String why) {
    host.meters().failures.increment();
    fail(
        call, new CraqException(reason, why + host.denial().get().map(it -> "; " + it).orElse("")));
  }

  void fail(Call call, Throwable failure) {
    host.meters().waitingBytes.addAndGet(-call.size);
    call.answer.completeExceptionally(failure);
  }

  /** For a call that gets no answer; one that was sent may have had its effect. */
  void giveUp(Call call, String why) {
    fail(call, call.attempts > 0 ? Reason.UNKNOWN_OUTCOME : Reason.UNAVAILABLE, why);
  }

  void close() {
    closed = true;
    for (Call call = submitted.poll(); call != null; call = submitted.poll()) {
      giveUp(call, "the node has stopped");
    }
  }
}
