package dev.troupe.tx.client;

import dev.troupe.tx.Site;
import dev.troupe.tx.TxException;
import dev.troupe.tx.TxSetup;
import dev.troupe.tx.protocol.TxMessage.Answer;
import dev.troupe.tx.protocol.TxMessage.Caller;
import dev.troupe.tx.protocol.TxMessage.Refused;
import dev.troupe.tx.protocol.TxMessage.Request;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The way from any thread to the {@link TxClient}, and from there to the application's executor.
 */
public record SiteCalls(TxSetup setup, ActorRef<TxClient.Command> client, Executor executor) {

  /** A refusal is a {@link TxException}. */
  public <A> CompletableFuture<A> ask(
      Site site, long deadline, Class<A> type, Function<Caller, Request> request) {
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    client.tell(new TxClient.Ask(site, request, deadline, answer));
    return answer.thenApplyAsync(
        given -> {
          if (given instanceof Refused refused) {
            throw new TxException(refused.reason(), refused.why());
          }
          return type.cast(given);
        },
        executor);
  }

  public long wholeTime() {
    return setup.after(setup.settings().timeLimit());
  }
}
