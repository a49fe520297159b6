package dev.troupe.gfs;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.pattern.StatusReply;

/** Asks a {@link GfsClient} from outside the actors. */
final class GfsClientAsks {
  final ActorSystem<?> system;
  final ClientSettings settings;
  private final ActorRef<GfsClient.Command> client;
  private final Duration longest;

  /** Starts the client. */
  GfsClientAsks(ActorSystem<?> system, GfsClientWorld world) {
    this.system = system;
    this.settings = world.settings();
    this.client =
        system.systemActorOf(
            GfsClient.create(world),
            "gfs-client-%016x".formatted(world.random().nextLong()),
            Props.empty());
    // The client itself keeps the time limit, for each piece from the moment when its turn comes.
    this.longest = settings.timeLimit().multipliedBy(settings.writeWindow() + 2L);
  }

  void tell(GfsClient.Command command) {
    client.tell(command);
  }

  <T> CompletionStage<T> ask(Function<ActorRef<StatusReply<T>>, GfsClient.Command> command) {
    return plain(AskPattern.askWithStatus(client, command, longest, system.scheduler()));
  }

  /**
   * The same result, on the system's dispatcher. What Pekko returns is made of a future of Scala,
   * and has each step that follows done elsewhere: with two processors by a new thread each time.
   */
  <T> CompletionStage<T> plain(CompletionStage<T> stage) {
    CompletableFuture<T> result = new CompletableFuture<>();
    stage.whenCompleteAsync(
        (value, failure) -> {
          if (failure == null) {
            result.complete(value);
          } else {
            result.completeExceptionally(failure);
          }
        },
        system.executionContext());
    return result;
  }
}
