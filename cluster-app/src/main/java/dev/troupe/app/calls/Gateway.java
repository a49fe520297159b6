package dev.troupe.app.calls;

import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.http.LongCalls;
import dev.troupe.gfs.GfsException;
import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.net.audit.Origin;
import dev.troupe.net.restore.RestoreGate;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.Users;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Serves a service's interfaces to logins, in the form of {@link CallJson}. */
public final class Gateway implements AutoCloseable {

  /** Three commands at full speed, and the reserve. Further ones wait, or go to another node. */
  private static final int MAX_CALLS = 32;

  /** A job's description, or a merge with the longest paths that the master takes. */
  private static final int MAX_BYTES = 8 << 20;

  /** The call has had no effect, and may be repeated soon. */
  public static final class Busy extends RuntimeException {
    private static final long serialVersionUID = 1;

    public Busy(String why) {
      super(why);
    }
  }

  private final ActorSystem<?> system;
  private final String role;
  private final LongCalls calls;
  private final Map<String, LongCalls.Work> paths = new TreeMap<>();

  public Gateway(NodeContext node, String role) {
    this.system = node.system();
    this.role = role;
    this.calls =
        new LongCalls(
            system,
            node.settings().data(),
            role,
            true,
            failure -> failure instanceof Busy ? 503 : 500,
            MAX_CALLS);
  }

  /**
   * Adds all methods of an interface.
   *
   * @param calls gives the implementation for a user and her address, which must check her rights
   */
  public <T> Gateway serve(Class<T> api, BiFunction<Login, Origin, T> calls) {
    for (Method method : api.getMethods()) {
      paths.put(CallJson.path(role, method), request -> carryOut(request, method, calls));
    }
    return this;
  }

  /** For {@link NodeService.Running#routes}, once all calls are added. */
  public Map<String, NodeService.Route> routes() {
    return Map.of("/" + role, calls.route(paths).permitting((user, request) -> user.isValid()));
  }

  private void carryOut(LongCalls.Call request, Method method, BiFunction<Login, Origin, ?> calls)
      throws IOException {
    Login user =
        request
            .user()
            .orElseThrow(
                () -> new IllegalArgumentException("this needs a user, and the cluster has none"));
    ByteString body = ByteString.fromArrayUnsafe(request.body().readNBytes(MAX_BYTES + 1));
    if (Users.get(system).gate().isClosed("gfs")) { // jobs use its files, too
      throw new IOException(RestoreGate.WHY);
    } else if (body.size() > MAX_BYTES) {
      throw new IllegalArgumentException("a call has up to 8 MiB");
    }
    try {
      Object result = CallJson.call(method, body).on(calls.apply(user, request.origin()));
      if (result instanceof Source<?, ?> elements) {
        stream(request, elements);
      } else {
        answer(request, await(request, (CompletionStage<?>) result));
      }
    } catch (GfsException refused) {
      request.answer(Map.of("gfs", CallJson.MAPPER.valueToTree(refused.parts())));
    } catch (JobRefusedException refused) {
      request.answer(Map.of("job", refused.getMessage(), "again", refused.mayAskAgain()));
    }
  }

  /** Cancels the stage if the command has gone: no job may start after its Ctrl-C. */
  private static <T> T await(LongCalls.Call request, CompletionStage<T> stage) throws IOException {
    CompletableFuture<T> result = stage.toCompletableFuture();
    try {
      return request.await(result);
    } finally {
      result.cancel(false);
    }
  }

  /** Bytes travel as they are, and any other value as JSON. */
  private static void answer(LongCalls.Call request, Object value) throws IOException {
    if (value instanceof ByteString content) {
      request.answerWith(content.size()).write(content.toArrayUnsafe());
    } else {
      request.answer(
          Map.of("value", CallJson.MAPPER.valueToTree(value instanceof Done ? true : value)));
    }
  }

  /** Sends each element as the command takes it. */
  private <T> void stream(LongCalls.Call request, Source<T, ?> elements) throws IOException {
    SinkQueueWithCancel<T> queue = elements.runWith(Sink.queue(), system);
    try {
      for (Optional<T> next = await(request, queue.pull());
          next.isPresent();
          next = await(request, queue.pull())) {
        request.send(CallJson.MAPPER.valueToTree(next.get()));
      }
      answer(request, Done.done());
    } finally {
      queue.cancel();
    }
  }

  @Override
  public void close() {
    calls.close();
  }
}
