package dev.troupe.raft.typed;

import dev.troupe.raft.Call;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.typed.RaftRequestException.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.pattern.StatusReply;

/**
 * This node's reference to a running {@link RaftBehavior}; safe for any thread.
 *
 * <p>It repeats a request at each new leader until its time is over. A command that gets a reply
 * was executed exactly once, and none is executed twice. Commands and queries are linearizable.
 */
public final class RaftRef {
  /**
   * The message of {@link #actor}; it suits Pekko's {@code askWithStatus}. An error is a {@link
   * RaftRequestException}.
   */
  public record Ask<R>(RaftRequest<R> request, ActorRef<StatusReply<R>> replyTo)
      implements NoSerializationVerificationNeeded {
    public Ask {
      Objects.requireNonNull(request, "request");
      Objects.requireNonNull(replyTo, "replyTo");
    }
  }

  private static final Duration CHECK_AGAIN = Duration.ofMillis(50);

  /** Each try of a command that the leader cannot read puts a rejection into the log. */
  private static final Duration AWAIT_DEPLOYMENT = Duration.ofMillis(250);

  private final ActorSystem<?> system;
  private final Requests requests;
  private final GroupClient client;
  private final ActorRef<Ask<?>> actor;
  private final Set<AskCall<?>> waiting = ConcurrentHashMap.newKeySet();
  private volatile boolean terminated;

  RaftRef(ActorSystem<?> system, Requests requests, GroupClient client) {
    this.system = system;
    this.requests = requests;
    this.client = client;
    this.actor =
        system
            .systemActorOf(
                RequestActor.create(requests, client),
                "troupe-typed-" + client.group(),
                Props.empty())
            .narrow();
    system.classicSystem().registerOnTermination(this::failWaiting);
  }

  /**
   * Sends a command or a query without blocking. Requests that are under way together may take
   * effect in any order.
   *
   * @param timeout includes the wait for a leader, and for one whose version can read the request
   * @return completes on the default dispatcher, or fails with a {@link RaftRequestException}
   */
  public <R> CompletionStage<R> ask(RaftRequest<R> request, Duration timeout) {
    try {
      byte[] frame = requests.encode(request);
      return send(Requests.kindOf(frame), frame, timeout);
    } catch (RaftRequestException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Has every voter take a snapshot, so that no later version runs the commands so far again.
   *
   * @return completes when one voter has it on disk, from which the others can take it; or fails
   *     with a {@link RaftRequestException}
   */
  public CompletionStage<Void> snapshot(Duration timeout) {
    return this.<Long>send(Call.Kind.WRITE, Control.TAKE_SNAPSHOT.frame(""), timeout)
        .thenCompose(index -> awaitSnapshot(index, timeout))
        .thenApply(taken -> null);
  }

  /** Gives true, because {@code Patterns.after} never completes with null. */
  private CompletionStage<Boolean> awaitSnapshot(long index, Duration left) {
    if (left.isNegative()) {
      return CompletableFuture.failedFuture(
          new RaftRequestException(Outcome.UNKNOWN, "the snapshot is not on disk yet", null));
    }
    Callable<CompletionStage<Boolean>> again = () -> awaitSnapshot(index, left.minus(CHECK_AGAIN));
    return this.<Boolean>send(
            Call.Kind.READ,
            Control.HAS_SNAPSHOT.frame(Long.toString(index)),
            left.plus(CHECK_AGAIN))
        .thenCompose(
            taken ->
                taken
                    ? CompletableFuture.completedFuture(true)
                    : Patterns.after(CHECK_AGAIN, system, again));
  }

  private <R> CompletionStage<R> send(Call.Kind kind, byte[] frame, Duration timeout) {
    CompletableFuture<R> reply = new CompletableFuture<>();
    submit(new AskCall<>(kind, frame, timeout, reply));
    return reply;
  }

  private void submit(AskCall<?> call) {
    waiting.add(call);
    if (terminated) {
      failWaiting();
    } else {
      client.submit(call);
    }
  }

  /**
   * The actor that takes requests from this ActorSystem. A request sees the effects of the commands
   * that were sent to it earlier, unless those fail. It replies within {@code
   * troupe.raft.client.request-timeout}.
   */
  public ActorRef<Ask<?>> actor() {
    return actor;
  }

  private void failWaiting() {
    terminated = true;
    for (AskCall<?> call : List.copyOf(waiting)) {
      waiting.remove(call);
      call.reply.completeExceptionally(
          new RaftRequestException(Outcome.UNKNOWN, "the ActorSystem has terminated", null));
    }
  }

  private final class AskCall<R> extends TypedCall<R> {
    private final CompletableFuture<R> reply;
    private final long nanos;
    private final long start = System.nanoTime();

    AskCall(Kind kind, byte[] request, Duration timeout, CompletableFuture<R> reply) {
      super(requests, kind, request);
      this.reply = reply;
      // Deadlines are compared by their differences, which must not overflow.
      this.nanos = Math.min(TimeUnit.NANOSECONDS.convert(timeout), Long.MAX_VALUE / 4);
    }

    @Override
    public long timeLeft(long usual) {
      return nanos;
    }

    /** The last try keeps enough time for its answer, so that the caller learns the cause. */
    @Override
    boolean triesAgain() {
      Duration left = Duration.ofNanos(nanos - (System.nanoTime() - start)).minus(AWAIT_DEPLOYMENT);
      if (left.compareTo(AWAIT_DEPLOYMENT.multipliedBy(2)) < 0) {
        return false;
      }
      Runnable again =
          () -> {
            AskCall<R> next = new AskCall<>(kind(), requests.again(payload()), left, reply);
            waiting.remove(this);
            submit(next);
          };
      try {
        var unused =
            system.scheduler().scheduleOnce(AWAIT_DEPLOYMENT, again, system.executionContext());
        return true;
      } catch (IllegalStateException systemHasEnded) {
        return false;
      }
    }

    @Override
    void ended(Supplier<StatusReply<R>> result) {
      system.executionContext().execute(() -> complete(result.get()));
    }

    private void complete(StatusReply<R> result) {
      waiting.remove(this);
      if (result.isSuccess()) {
        reply.complete(result.getValue());
      } else {
        reply.completeExceptionally(result.getError());
      }
    }
  }
}
