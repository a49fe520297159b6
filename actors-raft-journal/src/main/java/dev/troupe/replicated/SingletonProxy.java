package dev.troupe.replicated;

import dev.troupe.journal.stream.EventCodec;
import dev.troupe.replicated.SingletonReply.Answered;
import dev.troupe.replicated.SingletonReply.NobodyActive;
import dev.troupe.replicated.SingletonReply.OutcomeUnknown;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/**
 * Follows a singleton from node to node. A message waits while no run is active, and is delivered
 * at most once. Messages keep their order while the singleton stays where it is. Any thread may
 * call.
 */
public final class SingletonProxy<M> {
  private static final int MAX_BYTES = 1 << 20;

  private final ReplicatedGroup group;
  private final ActorRef<ProxyActor.Command> actor;
  private final EventCodec codec;

  SingletonProxy(ReplicatedGroup group, ActorRef<ProxyActor.Command> actor) {
    this.group = group;
    this.actor = actor;
    this.codec = new EventCodec(group.system.classicSystem());
  }

  /**
   * Sends a message; {@link Answered} says that it is in the singleton's mailbox.
   *
   * @throws IllegalArgumentException if the message takes more than 1 MiB
   */
  public CompletionStage<SingletonReply<Done>> tell(M message, Duration timeout) {
    if (timeout.isNegative() || timeout.isZero() || timeout.toDays() > 0) {
      throw new IllegalArgumentException("the timeout must be above 0 and below a day: " + timeout);
    }
    byte[] bytes = codec.object(message);
    if (bytes.length > MAX_BYTES) {
      throw new IllegalArgumentException(
          "a message of " + bytes.length + " bytes; the most is " + MAX_BYTES);
    }
    CompletableFuture<SingletonReply<Done>> outcome = new CompletableFuture<>();
    actor.tell(new ProxyActor.Send(bytes, timeout, outcome));
    return outcome;
  }

  /** Sends a message that is made with the address for its answer, and waits for that answer. */
  public <R> CompletionStage<SingletonReply<R>> ask(
      Function<ActorRef<R>, M> message, Duration timeout) {
    AtomicReference<M> made = new AtomicReference<>();
    // Pekko's ask makes the address; the message itself goes by the proxy.
    CompletionStage<R> answer =
        AskPattern.<Object, R>ask(
            group.system.ignoreRef(),
            replyTo -> made.updateAndGet(none -> message.apply(replyTo)),
            timeout,
            group.system.scheduler());
    return tell(made.get(), timeout).thenCompose(sent -> outcome(sent, answer));
  }

  private static <R> CompletionStage<SingletonReply<R>> outcome(
      SingletonReply<Done> sent, CompletionStage<R> answer) {
    if (sent instanceof Answered<Done> delivered) {
      return answer.handle(
          (value, late) ->
              late == null ? new Answered<>(value, delivered.token()) : new OutcomeUnknown<>());
    }
    return CompletableFuture.completedFuture(
        sent instanceof NobodyActive ? new NobodyActive<>() : new OutcomeUnknown<>());
  }
}
