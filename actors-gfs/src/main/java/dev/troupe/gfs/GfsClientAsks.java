package dev.troupe.gfs;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.util.ByteString;

/** Asks a {@link GfsClient} from outside the actors. */
final class GfsClientAsks {
  final ActorSystem<?> system;
  final ClientSettings settings;
  private final ActorRef<GfsClient.Command> client;
  private final Duration longest;
  private final Executor callbacks;

  private final Set<OpenAppend> appends = ConcurrentHashMap.newKeySet();

  private volatile boolean ended;

  /** Starts the client. */
  GfsClientAsks(ActorSystem<?> system, GfsClientWorld world) {
    this.system = system;
    this.callbacks = system.executionContext();
    this.settings = world.settings();
    this.client =
        system.systemActorOf(
            GfsClient.create(world, this::end),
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

  /** Needs no timer: the client answers within its time limit, or has ended. */
  CompletionStage<Done> append(String path, ByteString record) {
    OpenAppend append = new OpenAppend(path);
    appends.add(append);
    if (ended) {
      append.giveUp();
    } else {
      client.tell(new GfsClient.AppendForCaller(path, record, append::answer));
    }
    return append.result;
  }

  private void end() {
    ended = true;
    appends.forEach(OpenAppend::giveUp);
  }

  private final class OpenAppend {
    private final String path;
    private final CompletableFuture<Done> result = new CompletableFuture<>();

    OpenAppend(String path) {
      this.path = path;
    }

    void answer(StatusReply<Done> reply) {
      if (appends.remove(this)) {
        // Not on the actor's thread, since the application's steps follow.
        callbacks.execute(() -> complete(reply));
      }
    }

    /** On any thread, since the dispatcher may be ending with its ActorSystem. */
    void giveUp() {
      if (appends.remove(this)) {
        result.completeExceptionally(
            new GfsException(Refusal.FAILED, path, "the client was closed"));
      }
    }

    private void complete(StatusReply<Done> reply) {
      if (reply.isSuccess()) {
        result.complete(reply.getValue());
      } else {
        result.completeExceptionally(reply.getError());
      }
    }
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
        callbacks);
    return result;
  }
}
