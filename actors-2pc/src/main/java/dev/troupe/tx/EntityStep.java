package dev.troupe.tx;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.tx.protocol.Payload;
import dev.troupe.tx.protocol.TxMessage.Changed;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.apache.pekko.annotation.InternalApi;

/**
 * The client's side of one read or change of an entity. The client has the rule too, and the
 * entity's lock keeps its state as it was shown. So the client runs the rule itself if the entity's
 * version cannot read the step, and to get the exception of a refusal without a serializer.
 *
 * @param change null to read
 */
@InternalApi
public record EntityStep<S>(Entities<S, ?> rules, Site entity, String entityId, Payload change) {
  /** The state after the step, unless it was refused. */
  public record Result<S>(S state, TxException refusal) {
    public S stateUnlessRefused() {
      if (refusal != null) {
        throw refusal;
      }
      return state;
    }
  }

  /**
   * Takes the step at the entity.
   *
   * @param send gives the entity a change, or else the state after it
   */
  public CompletableFuture<Result<S>> run(
      BiFunction<Payload, Payload, CompletableFuture<Changed>> send) {
    return send.apply(change, null)
        .thenCompose(
            answer ->
                answer.unread()
                    ? runHere(answer.state(), send)
                    : completedFuture(resultOf(answer)));
  }

  private CompletableFuture<Result<S>> runHere(
      Payload state, BiFunction<Payload, Payload, CompletableFuture<Changed>> send) {
    Payload next;
    try {
      next = rules.after(entityId, state, change);
    } catch (Payload.Unreadable e) {
      throw unreadable(e);
    } catch (RuntimeException | AssertionError e) {
      String why = entity.id() + " refuses: " + TxException.describe(e);
      return completedFuture(new Result<>(null, TxException.refused(why, thrownOn(state))));
    }
    return send.apply(null, next).thenApply(this::resultOf);
  }

  private Result<S> resultOf(Changed answer) {
    if (answer.refusal() != null) {
      Throwable own = answer.showsState() ? thrownOn(answer.state()) : null;
      return new Result<>(null, TxException.refused(answer.refusal(), own));
    }
    try {
      return new Result<>(rules.open(answer.state()), null);
    } catch (Payload.Unreadable e) {
      throw unreadable(e);
    }
  }

  /** Null if the rule of this version cannot read the state, or takes the change. */
  private Throwable thrownOn(Payload state) {
    try {
      var unused = rules.next(entityId, state, change);
      return null;
    } catch (RuntimeException | AssertionError e) {
      return e instanceof Payload.Unreadable ? null : e;
    }
  }

  private TxException unreadable(Payload.Unreadable cause) {
    return TxException.outdated(
        entity.id() + " needs another version of the application: " + cause.getMessage(), cause);
  }
}
