package dev.troupe.app.calls;

import dev.troupe.app.OwnThread;
import dev.troupe.app.json.JsonTrees;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.function.Function;

/**
 * Calls a {@link NodeSocket} until that first fails. Calls block, and those of several threads each
 * take a connection.
 */
public final class SocketClient implements AutoCloseable {

  /** How long a command waits for the first heartbeat, and for each answer. */
  public record Limits(Duration greeting, Duration answer) {}

  /** A node that takes longer may be frozen or cut off. */
  public static final Limits LIMITS = new Limits(Duration.ofSeconds(1), Duration.ofSeconds(5));

  private final Path socket;
  private final Limits limits;
  private final Queue<Link> all = new ConcurrentLinkedQueue<>();
  private final Queue<Link> idle = new ConcurrentLinkedQueue<>();
  private volatile boolean closed;

  private SocketClient(Path socket, Limits limits) {
    this.socket = socket;
    this.limits = limits;
  }

  /** Empty unless a node answers there. */
  public static Optional<SocketClient> to(Path socket, Limits limits) {
    SocketClient client = new SocketClient(socket, limits);
    client.connect().ifPresent(client.idle::add);
    return client.idle.isEmpty() ? Optional.empty() : Optional.of(client);
  }

  /**
   * Begins to load what {@link #to} needs, and then more, while the caller reads its command line.
   * A failure comes again where it matters.
   */
  public static void prepare(Callable<?> more) {
    OwnThread.execute(
        new FutureTask<>(
            () -> {
              JsonTrees.read("{\"nodes\": 1}");
              var unused = NodeSocket.build();
              return more.call();
            }));
  }

  private Optional<Link> connect() {
    Optional<Link> link = Link.to(socket, limits.greeting());
    link.ifPresent(all::add);
    return link;
  }

  /** False once the data lane has to take all calls. */
  public boolean isOpen() {
    return !closed;
  }

  /** Returns a completed stage. If it returns none, the node may or may not have made the call. */
  public Optional<CompletionStage<?>> call(Call call) {
    Optional<Link> link =
        closed ? Optional.empty() : Optional.ofNullable(idle.poll()).or(this::connect);
    Optional<CompletionStage<?>> answer =
        link.filter(any -> !closed).flatMap(it -> it.call(call, limits.answer()));
    if (answer.isPresent()) {
      idle.add(link.orElseThrow());
    } else {
      close();
    }
    return answer;
  }

  /** Makes one call, for a caller that has another way to its result. Empty for any failure. */
  public <T, R> Optional<R> attempt(Class<T> api, Function<T, CompletionStage<R>> oneCall) {
    T node =
        Call.proxy(
            api, call -> call(call).orElseGet(() -> CompletableFuture.completedFuture(null)));
    return Optional.ofNullable(
        oneCall.apply(node).exceptionally(refused -> null).toCompletableFuture().join());
  }

  @Override
  public void close() {
    closed = true;
    all.forEach(Link::close);
  }
}
