package dev.troupe.app.calls;

import com.fasterxml.jackson.databind.JsonNode;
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
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Serves one service's calls at {@code /ROLE/NAME}. Each call checks its user's rights itself. */
public final class Gateway implements AutoCloseable {

  /** Three commands at full speed, and the reserve. Further ones wait, or go to another node. */
  private static final int MAX_CALLS = 32;

  /** A job's description, or a merge with the longest paths that the master takes. */
  private static final int MAX_BYTES = 8 << 20;

  /** Carries out one call, and answers it. It may block. */
  @FunctionalInterface
  public interface Work {
    void run(Request request) throws IOException;
  }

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

  /** Adds a call whose result is one value. */
  public void on(String name, Function<Request, CompletionStage<?>> call) {
    onRequest(name, request -> request.answer(call.apply(request)));
  }

  public void onRequest(String name, Work work) {
    paths.put("/" + role + "/" + name, call -> serve(call, work));
  }

  /** For {@link NodeService.Running#routes}, once all calls are added. */
  public Map<String, NodeService.Route> routes() {
    return Map.of("/" + role, calls.route(paths).permitting((user, request) -> user.isValid()));
  }

  private void serve(LongCalls.Call call, Work work) throws IOException {
    Login user =
        call.user()
            .orElseThrow(
                () -> new IllegalArgumentException("this needs a user, and the cluster has none"));
    ByteString body = ByteString.fromArrayUnsafe(call.body().readNBytes(MAX_BYTES + 1));
    if (Users.get(system).gate().isClosed("gfs")) { // jobs use its files, too
      throw new IOException(RestoreGate.WHY);
    }
    int end = body.indexOf((byte) '\n', 0);
    if (body.size() > MAX_BYTES || end < 0) {
      throw new IllegalArgumentException("a call is a line of JSON and its bytes, of up to 8 MiB");
    }
    try {
      JsonNode arguments = CallJson.MAPPER.readTree(body.take(end).toArray());
      work.run(new Request(call, user, arguments, body.drop(end + 1)));
    } catch (GfsException refused) {
      call.answer(Map.of("gfs", CallJson.MAPPER.valueToTree(refused.parts())));
    } catch (JobRefusedException refused) {
      call.answer(Map.of("job", refused.getMessage(), "again", refused.mayAskAgain()));
    }
  }

  @Override
  public void close() {
    calls.close();
  }

  /** One call. */
  public final class Request {
    private final LongCalls.Call call;
    private final Login user;
    private final JsonNode arguments;
    private final ByteString bytes;

    private Request(LongCalls.Call call, Login user, JsonNode arguments, ByteString bytes) {
      this.call = call;
      this.user = user;
      this.arguments = arguments;
      this.bytes = bytes;
    }

    public Login user() {
      return user;
    }

    /** The user and her address, for the audit log. */
    public Origin origin() {
      return call.origin();
    }

    public ByteString bytes() {
      return bytes;
    }

    public <T> T get(int position, Class<T> type) {
      return CallJson.read(arguments.get(position), type);
    }

    public String text(int position) {
      return get(position, String.class);
    }

    public long number(int position) {
      return get(position, Long.class);
    }

    /** A number from 0 to the limit. */
    public int count(int position, int max) {
      long count = number(position);
      if (count < 0 || count > max) {
        throw new IllegalArgumentException("a call takes 0 to " + max + " here, not " + count);
      }
      return (int) count;
    }

    public boolean flag(int position) {
      return get(position, Boolean.class);
    }

    /** Cancels the stage if the command has gone: no job may start after its Ctrl-C. */
    public <T> T await(CompletionStage<T> stage) throws IOException {
      CompletableFuture<T> result = stage.toCompletableFuture();
      try {
        return call.await(result);
      } finally {
        result.cancel(false);
      }
    }

    /** Bytes travel as they are, and any other value as JSON. */
    public void answer(CompletionStage<?> stage) throws IOException {
      Object value = await(stage);
      if (value instanceof ByteString content) {
        call.answerWith(content.size()).write(content.toArrayUnsafe());
      } else {
        call.answer(
            Map.of("value", CallJson.MAPPER.valueToTree(value instanceof Done ? true : value)));
      }
    }

    /** Sends each element as the command takes it. */
    public <T> void answer(Source<T, ?> elements) throws IOException {
      SinkQueueWithCancel<T> queue = elements.runWith(Sink.queue(), system);
      try {
        for (Optional<T> next = await(queue.pull()); next.isPresent(); next = await(queue.pull())) {
          call.send(CallJson.MAPPER.valueToTree(next.get()));
        }
        call.answer(Map.of("value", true));
      } finally {
        queue.cancel();
      }
    }
  }
}
