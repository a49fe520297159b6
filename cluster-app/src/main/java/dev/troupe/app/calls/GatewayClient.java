package dev.troupe.app.calls;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.client.ServiceClient;
import dev.troupe.app.place.Place;
import dev.troupe.app.process.Waits;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.gfs.GfsException;
import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.net.Daemons;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.OverflowStrategy;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.SourceQueueWithComplete;
import org.apache.pekko.util.ByteString;

/** Makes a command's calls at the {@link Gateway} of any living node. Safe for all threads. */
public final class GatewayClient {

  private static final int AT_ONCE = 8;

  /** A node at work writes a line several times a second. */
  private static final Duration SILENCE = Duration.ofSeconds(15);

  /** Long enough for a node that starts again. */
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /** Java's sockets have no limit for a write, which a frozen node would never take. */
  private static final Duration TO_SEND = Duration.ofMinutes(1);

  private static final Duration PAUSE = Duration.ofMillis(200);

  /** The node has failed during a call that cannot be repeated. */
  public static final class BrokenOff extends RuntimeException {
    private static final long serialVersionUID = 1;

    BrokenOff(String why) {
      super(why);
    }
  }

  private record Reply(Object value, Place node) {}

  /**
   * @param parts takes the elements of a stream
   */
  private record Request(Call call, Consumer<JsonNode> parts) {}

  private final List<Place> nodes;
  private final String role;
  private final ExecutorService turns =
      Executors.newFixedThreadPool(AT_ONCE, new Daemons("troupe-call"));
  private final ExecutorService threads = Executors.newCachedThreadPool(new Daemons("troupe-call"));

  /** The last that has answered. */
  private volatile Place current;

  public GatewayClient(KnownCluster cluster, String role) {
    this.nodes = cluster.places();
    this.role = role;
    this.current = nodes.get(0);
  }

  /** For calls that do no harm when they run twice. */
  public <T> T proxy(Class<T> api) {
    return Call.proxy(api, call -> call.streams() ? stream(call) : call(call));
  }

  /** Makes a call that does no harm when it runs twice, and is no stream. */
  public CompletionStage<Object> call(Call call) {
    return begin(call, nodes, true).thenApply(Reply::value);
  }

  /** Its calls fail with {@link BrokenOff} once a node may have had them. */
  public <T> T unrepeated(Class<T> api) {
    return Call.proxy(api, call -> begin(call, nodes, false).thenApply(Reply::value));
  }

  /** Its first call goes to any node. The others are {@link #unrepeated}, and go to that node. */
  public <T> T session(Class<T> api) {
    AtomicReference<Place> node = new AtomicReference<>();
    return Call.proxy(
        api,
        call ->
            (node.get() == null
                    ? begin(call, nodes, true)
                    : begin(call, List.of(node.get()), false))
                .thenApply(
                    reply -> {
                      node.set(reply.node());
                      return reply.value();
                    }));
  }

  /** It goes to another node only before the first element. */
  private Source<Object, NotUsed> stream(Call call) {
    return Source.queue(1, OverflowStrategy.backpressure())
        .mapMaterializedValue(
            queue -> {
              threads.execute(() -> fill(queue, call));
              return NotUsed.getInstance();
            });
  }

  private void fill(SourceQueueWithComplete<Object> queue, Call call) {
    AtomicBoolean begun = new AtomicBoolean();
    Consumer<JsonNode> parts =
        part -> {
          begun.set(true);
          Object element = CallJson.read(part, call.resultType());
          if (!queue.offer(element).toCompletableFuture().join().isEnqueued()) {
            throw new CancellationException("nobody reads on");
          }
        };
    try {
      repeat(new Request(call, parts), nodes, () -> !begun.get());
      queue.complete();
    } catch (BrokenOff e) {
      queue.fail(new CommandFailure(ExitCode.NOBODY, e.getMessage() + "; run the command again"));
    } catch (RuntimeException e) {
      queue.fail(e);
    }
  }

  /** Completes on another thread, since a caller's next step may wait for further calls. */
  private CompletionStage<Reply> begin(Call call, List<Place> among, boolean repeatable) {
    Request request = new Request(call, part -> {});
    return CompletableFuture.supplyAsync(() -> repeat(request, among, () -> repeatable), turns)
        .whenCompleteAsync((reply, failure) -> {}, threads);
  }

  private Reply repeat(Request request, List<Place> among, BooleanSupplier repeatable) {
    int first = Math.max(0, among.indexOf(current));
    int lacking = 0;
    long failedNanos = 0;
    for (int tries = 0; ; tries++) {
      Place node = among.get((first + tries) % among.size());
      try {
        Reply reply = exchange(node, request);
        current = node;
        return reply;
      } catch (CommandFailure e) {
        int status = e.getCause() instanceof ServiceClient.Refused answer ? answer.status : 0;
        failedNanos = tries == 0 ? System.nanoTime() : failedNanos;
        lacking = status == 404 ? lacking + 1 : 0;
        if (lacking == among.size()) {
          throw CommandFailure.failed(
              "no voter serves " + role + " to logins; give them that role", e.getCause());
        } else if (status == 403) {
          throw CommandFailure.failed("the cluster refuses this login: " + e.getMessage());
        } else if (status != 0 && status != 404 && status != 503) {
          throw new CommandFailure(e.exitCode(), e.getMessage());
        } else if (status == 0
            && !repeatable.getAsBoolean()
            && (among.size() == 1 || isReached(e))) {
          throw new BrokenOff(node.name() + " has stopped answering");
        } else if (System.nanoTime() - failedNanos > LIMIT.toNanos()
            || (tries >= among.size() - 1 && !Waits.pause(PAUSE))) {
          throw new CommandFailure(e.exitCode(), "no node takes the call; " + e.getMessage());
        }
      }
    }
  }

  private static boolean isReached(CommandFailure failure) {
    return !(failure.getCause() instanceof ConnectException
        || failure.getCause() instanceof NoRouteToHostException);
  }

  /** On a thread of its own, which is left behind if it cannot send. */
  private Reply exchange(Place node, Request request) {
    CompletableFuture<Void> sent = new CompletableFuture<>();
    CompletableFuture<Reply> reply =
        CompletableFuture.supplyAsync(() -> post(node, request, sent), threads);
    try {
      CompletableFuture.anyOf(sent, reply)
          .orTimeout(TO_SEND.toMillis(), TimeUnit.MILLISECONDS)
          .join();
      return reply.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : new CommandFailure(ExitCode.NOBODY, node.name() + " takes no bytes", e);
    }
  }

  private Reply post(Place node, Request request, CompletableFuture<Void> sent) {
    try {
      ByteString bytes = CallJson.body(request.call());
      ServiceClient.Body body =
          out -> {
            out.write(bytes.toArrayUnsafe());
            out.flush();
            sent.complete(null);
          };
      String path = CallJson.path(role, request.call().method());
      try (var answer =
          new ServiceClient(node, role, SILENCE).open(path, bytes.size(), body, request.parts())) {
        return new Reply(
            value(request.call(), answer.result(), answer.rest().readAllBytes()), node);
      }
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.NOBODY, node.name() + " has broken off: " + e, e);
    }
  }

  private static Object value(Call call, JsonNode result, byte[] rest) throws IOException {
    if (result.has("gfs")) {
      throw new GfsException(
          CallJson.MAPPER.treeToValue(result.get("gfs"), GfsException.Parts.class));
    } else if (result.has("job")) {
      throw new JobRefusedException(result.path("again").asBoolean(), result.get("job").asText());
    } else if (rest.length != result.path("bytes").asInt()) {
      throw new EOFException("the answer ends early");
    } else if (call.streams() || call.resultType().equals(Done.class)) {
      return Done.done();
    }
    return call.resultType().equals(ByteString.class)
        ? ByteString.fromArrayUnsafe(rest)
        : CallJson.read(result.get("value"), call.resultType());
  }
}
