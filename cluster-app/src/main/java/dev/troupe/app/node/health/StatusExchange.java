package dev.troupe.app.node.health;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.json.Json;
import dev.troupe.kryo.KryoMessage;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Tells other nodes how this one stands, and asks them, as their HTTP ports are on loopback. Nodes
 * are found by address, as members of Raft's groups are: also while the cluster does not know them.
 */
public final class StatusExchange {

  private static final String NAME = "status-exchange";

  /** How do you stand? A node that is still starting drops it. */
  public record Ask(ActorRef<Told> replyTo) implements KryoMessage, DeadLetterSuppression {}

  /**
   * The answer.
   *
   * @param status what GET /status says
   */
  public record Told(String status) implements KryoMessage {}

  private StatusExchange() {}

  /** Starts to answer the others. */
  public static void start(ActorSystem<?> system, Supplier<CompletionStage<JsonNode>> own) {
    system.systemActorOf(
        Behaviors.receiveMessage(
            (Ask ask) -> {
              own.get().thenAccept(status -> ask.replyTo().tell(new Told(status.toString())));
              return Behaviors.same();
            }),
        NAME,
        Props.empty());
  }

  /** The status of the node at an address; empty if it does not answer within the limit. */
  public static CompletableFuture<Optional<JsonNode>> ask(
      ActorSystem<?> system, String address, Duration limit) {
    ActorRef<Ask> there = ActorRefResolver.get(system).resolveActorRef(address + "/system/" + NAME);
    CompletionStage<Told> answer = AskPattern.ask(there, Ask::new, limit, system.scheduler());
    // Without an executor Pekko's stage takes the default one: with two processors a new thread.
    return answer
        .thenApplyAsync(told -> Optional.of(read(told.status())), system.executionContext())
        .exceptionally(silent -> Optional.empty())
        .toCompletableFuture();
  }

  private static JsonNode read(String status) {
    try {
      return Json.MAPPER.readTree(status);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("not a status", e);
    }
  }
}
