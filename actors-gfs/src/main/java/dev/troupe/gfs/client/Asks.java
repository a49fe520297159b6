package dev.troupe.gfs.client;

import dev.troupe.gfs.ClientSettings;
import dev.troupe.gfs.GfsClientWorld;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.Requester;
import dev.troupe.gfs.protocol.OnBehalf;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.pattern.StatusReply;

/** Asks a {@link GfsClient} from outside the actors. */
public final class Asks {
  final ActorSystem<?> system;
  final ClientSettings settings;
  private final ActorRef<GfsClient.Command> client;
  private final Duration longest;
  private final Executor callbacks;

  private final Set<OpenCall<?>> calls;
  private final AtomicBoolean ended;
  private final AtomicLong sessions;
  private final Requester requester;

  /** Starts the client. */
  public Asks(ActorSystem<?> system, GfsClientWorld world) {
    this.system = system;
    this.calls = ConcurrentHashMap.newKeySet();
    this.ended = new AtomicBoolean();
    this.sessions = new AtomicLong();
    this.requester = Requester.NONE;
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

  private Asks(Asks shared, Requester requester) {
    this.system = shared.system;
    this.settings = shared.settings;
    this.client = shared.client;
    this.longest = shared.longest;
    this.callbacks = shared.callbacks;
    this.calls = shared.calls;
    this.ended = shared.ended;
    this.sessions = shared.sessions;
    this.requester = requester;
  }

  /** Shares the client. */
  public Asks onBehalfOf(Requester user) {
    return new Asks(this, user);
  }

  /** A number that no other write of the client has, whoever its user is. */
  long nextSession() {
    return sessions.incrementAndGet();
  }

  public Requester requester() {
    return requester;
  }

  public CompletionStage<GfsMessage.Answer> askMaster(
      String path, BiFunction<Address, Long, GfsMessage.MasterRequest> request) {
    return call(
        path,
        replyTo ->
            new GfsClient.Ask(path, request.andThen(it -> OnBehalf.of(requester, it)), replyTo));
  }

  public void tell(GfsClient.Command command) {
    client.tell(command);
  }

  public <T> CompletionStage<T> ask(Function<ActorRef<StatusReply<T>>, GfsClient.Command> command) {
    return plain(AskPattern.askWithStatus(client, command::apply, longest, system.scheduler()));
  }

  /**
   * Asks without an actor and a timer for the answer, which would cost more than a small request.
   * The client answers within its time limit, or has ended.
   */
  public <T> CompletionStage<T> call(
      String path, Function<Consumer<StatusReply<T>>, GfsClient.Command> command) {
    OpenCall<T> call = new OpenCall<>(path);
    calls.add(call);
    if (ended.get()) {
      call.giveUp();
    } else {
      client.tell(command.apply(call::answer));
    }
    return call.result;
  }

  private void end() {
    ended.set(true);
    calls.forEach(OpenCall::giveUp);
  }

  private final class OpenCall<T> {

    private final String path;
    private final CompletableFuture<T> result = new CompletableFuture<>();

    OpenCall(String path) {
      this.path = path;
    }

    void answer(StatusReply<T> reply) {
      if (calls.remove(this)) {
        // Not on the actor's thread, since the application's steps follow.
        callbacks.execute(() -> complete(reply));
      }
    }

    /** On any thread, since the dispatcher may be ending with its ActorSystem. */
    void giveUp() {
      if (calls.remove(this)) {
        result.completeExceptionally(
            new GfsException(Refusal.FAILED, path, "the client was closed"));
      }
    }

    private void complete(StatusReply<T> reply) {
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
  public <T> CompletionStage<T> plain(CompletionStage<T> stage) {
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
