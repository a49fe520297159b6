package dev.troupe.tx.client;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import dev.troupe.net.Failures;
import dev.troupe.tx.TxException;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.protocol.Payload;
import dev.troupe.tx.protocol.TxMessage.Answer;
import dev.troupe.tx.protocol.TxMessage.GetTimestamp;
import dev.troupe.tx.protocol.TxMessage.Keyed;
import dev.troupe.tx.protocol.TxMessage.Recalled;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.serialization.Serialization;

/**
 * The client's side of a key.
 *
 * @param key short, and whole as UTF-8
 */
public record IdempotencyKey(
    String key, Duration keep, SiteCalls calls, Serialization serialization) {

  /**
   * Throws an {@link IllegalArgumentException} if no serializer gives the result back unaltered.
   */
  public Keyed with(Object result) {
    return new Keyed(
        key, result == null ? null : Payload.of(serialization, result), keep.toMillis());
  }

  /** Gives the first result if there is one, and else makes an attempt. */
  public <T> CompletionStage<T> once(long deadline, Supplier<CompletionStage<T>> attempt) {
    return recallOr(deadline, () -> attempt.get().exceptionallyCompose(this::unlessCommitted));
  }

  /** The body may have failed at what the key's first transaction has just committed. */
  private <T> CompletionStage<T> unlessCommitted(Throwable failure) {
    return Failures.cause(failure) instanceof TxException known
            && (known.passes() || known.reason() == Reason.UNKNOWN_OUTCOME)
        ? failedFuture(failure)
        : recallOr(calls.wholeTime(), () -> failedFuture(failure));
  }

  private <T> CompletionStage<T> recallOr(long deadline, Supplier<CompletionStage<T>> otherwise) {
    return calls
        .ask(
            calls.setup().coordinator(),
            deadline,
            Answer.class,
            caller -> new GetTimestamp(caller, false, null, key))
        .thenCompose(
            answer -> {
              if (!(answer instanceof Recalled recalled)) {
                throw new TxException(
                    Reason.UNAVAILABLE, "an idempotency key needs a coordinator of Troupe 0.7");
              }
              return recalled.committed() ? resultOf(recalled) : otherwise.get();
            });
  }

  private <T> CompletionStage<T> resultOf(Recalled first) {
    try {
      return completedFuture(first.result() == null ? null : first.result().open(serialization));
    } catch (Payload.Unreadable e) {
      throw TxException.outdated(
          "the key has committed, but its result needs another version of the application: "
              + e.getMessage(),
          e);
    }
  }
}
