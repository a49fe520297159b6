package dev.troupe.app.node.http;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.services.RunningNode;
import dev.troupe.app.routes.RouteSecret;
import dev.troupe.net.audit.Origin;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.Shares;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.stream.javadsl.StreamConverters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers a service's POSTs, which may outlast the HTTP port's time limit; {@link
 * dev.troupe.app.client.ServiceClient} makes them. Each has a thread.
 *
 * <p>A refusal has a status of 400 or more, and an object with {@code error}. Any other answer is
 * lines of JSON objects: some with {@code progress} or a {@code part}, and a last one with either
 * {@code result}, or {@code error} and {@code status}. A file's bytes may follow a result.
 */
public final class LongCalls implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LongCalls.class);
  private static final int MAX_CALLS = 24;
  private static final int PIECE_BYTES = 64 << 10;

  /** For a client that neither sends nor takes anything. */
  private static final Duration STALL_LIMIT = Duration.ofSeconds(60);

  /** Only a write shows that a client has gone. */
  private static final long PROGRESS_MILLIS = 250;

  /** What a path does. It may block. */
  @FunctionalInterface
  public interface Work {
    void run(Call call) throws IOException;
  }

  private final ActorSystem<?> system;
  private final RouteSecret secret;
  private final Predicate<HttpRequest> admits;
  private final ToIntFunction<Exception> statusOf;
  private final Shares turns;
  private final ExecutorService threads;

  /**
   * @param open see {@link RouteGuard#of}
   * @param statusOf gives the HTTP status of the service's own failures, and 500 for any other
   */
  public LongCalls(NodeContext node, String role, boolean open, ToIntFunction<Exception> statusOf) {
    this(node.system(), node.settings().data(), role, open, statusOf, MAX_CALLS);
  }

  /** With another limit on the calls under way. */
  public LongCalls(
      ActorSystem<?> system,
      Path data,
      String role,
      boolean open,
      ToIntFunction<Exception> statusOf,
      int maxCalls) {
    this.turns = new Shares(maxCalls, "calls of " + role + " that a node takes at once");
    this.system = system;
    this.secret = new RouteSecret(data, role);
    this.admits = RouteGuard.of(secret, open);
    this.statusOf = statusOf;
    this.threads =
        Executors.newCachedThreadPool(new DefaultThreadFactory("troupe-" + role + "-call", true));
  }

  /** Calls of the node itself, which need its secret or a user, and end with its ActorSystem. */
  static LongCalls ofNode(RunningNode node, String name, ToIntFunction<Exception> statusOf) {
    var calls =
        new LongCalls(node.system(), node.settings().data(), name, false, statusOf, MAX_CALLS);
    node.system().classicSystem().registerOnTermination(calls::close);
    return calls;
  }

  /** The route of these paths. */
  public NodeService.Route route(Map<String, Work> paths) {
    return request -> {
      Work work = paths.get(request.getUri().path());
      if (work == null) {
        return refuse(system, request, 404, "no such path");
      } else if (!request.method().equals(HttpMethods.POST)) {
        return refuse(system, request, 405, "this takes a POST");
      } else if (!admits.test(request)) {
        String file = secret.file().getFileName().toString();
        return refuse(
            system, request, 403, "this needs the file " + file + " from the node's folder");
      }
      Shares.Holding turn = turns.open();
      Optional<String> refusal = turn.hold(HttpLogins.user(request), 1);
      if (refusal.isPresent()) {
        return refuse(system, request, 503, "too many commands: " + refusal.get());
      }
      Call call = new Call(request);
      threads.execute(() -> call.carryOut(work, turn));
      return call.response.response();
    };
  }

  /** A client that is still sending would see a broken connection in place of the reason. */
  static CompletionStage<HttpResponse> refuse(
      ActorSystem<?> system, HttpRequest request, int status, String why) {
    return request
        .entity()
        .withoutSizeLimit()
        .discardBytes(system)
        .completionStage()
        .handleAsync((done, broken) -> refusal(status, why), system.executionContext());
  }

  private static HttpResponse refusal(int status, String why) {
    return MembersHttp.error(StatusCodes.get(status), why);
  }

  private static ObjectNode object() {
    return Json.MAPPER.createObjectNode();
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }

  /** One request. Read all of its body before anything is awaited or answered. */
  public final class Call {
    private final HttpRequest request;
    private final InputStream body;
    private final ResponseStream response = new ResponseStream(system, STALL_LIMIT);
    private final OutputStream out = new BufferedOutputStream(response, PIECE_BYTES);
    private volatile JsonNode progress = object();
    private boolean begun;
    private boolean answered;

    private Call(HttpRequest request) {
      this.request = request;
      this.body =
          request
              .entity()
              .withoutSizeLimit()
              .getDataBytes()
              .runWith(StreamConverters.asInputStream(STALL_LIMIT), system);
    }

    public Query query() {
      return request.getUri().query();
    }

    /** Empty in a cluster without users. */
    public Optional<Login> user() {
      return HttpLogins.user(request);
    }

    public Origin origin() {
      return HttpLogins.origin(request);
    }

    public InputStream body() {
      return body;
    }

    /** The body's length, which a client must tell beforehand. */
    public long length() {
      return request
          .entity()
          .getContentLengthOption()
          .orElseThrow(() -> new IllegalArgumentException("this needs a Content-Length"));
    }

    /** What {@link #await} tells from now on. Any thread may call. */
    public void progress(JsonNode now) {
      progress = now;
    }

    /**
     * Waits for a stage, which must have a time limit of its own.
     *
     * @throws IOException also if the client has gone
     */
    public <T> T await(CompletionStage<T> stage) throws IOException {
      while (true) {
        try {
          return stage.toCompletableFuture().get(PROGRESS_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException notYet) {
          line(object().set("progress", progress));
        } catch (ExecutionException e) {
          if (e.getCause() instanceof RuntimeException failure) {
            throw failure;
          }
          throw new IOException(e.getCause());
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw new InterruptedIOException("the node is stopping");
        }
      }
    }

    /** Sends a part of the result ahead. */
    public void send(Object part) throws IOException {
      line(Map.of("part", part));
    }

    /** Sends the result, which is anything that Jackson can write. */
    public void answer(Object result) throws IOException {
      answered = true;
      line(Map.of("result", result));
    }

    /** Sends a file, after a result with its {@code bytes}. */
    public void answerWith(Path file) throws IOException {
      Files.copy(file, answerWith(Files.size(file)));
    }

    /** Announces so many bytes, and gives the stream for them. */
    public OutputStream answerWith(long bytes) throws IOException {
      answer(Map.of("bytes", bytes));
      return out;
    }

    private void line(Object json) throws IOException {
      begun = true;
      Json.MAPPER.writer().without(JsonGenerator.Feature.AUTO_CLOSE_TARGET).writeValue(out, json);
      out.write('\n');
      out.flush();
    }

    private void carryOut(Work work, Shares.Holding turn) {
      try (body) {
        try {
          work.run(this);
        } catch (IOException | RuntimeException e) {
          fail(e);
        } finally {
          turn.close(); // before the answer ends, so that its client may ask again at once
        }
        if (begun) {
          out.close();
        }
      } catch (IOException | RuntimeException gone) {
        response.fail(refusal(500, gone.toString()), gone);
      }
    }

    private void fail(Exception e) throws IOException {
      int status = e instanceof IllegalArgumentException ? 400 : statusOf.applyAsInt(e);
      String why = e.getMessage() == null ? e.toString() : e.getMessage();
      if (status == 500 && e instanceof RuntimeException) {
        LOG.warn("{} has failed", request.getUri().path(), e);
      }
      if (answered) {
        throw new IOException(why, e);
      } else if (begun) {
        line(object().put("error", why).put("status", status));
      } else {
        body.transferTo(OutputStream.nullOutputStream());
        response.fail(refusal(status, why), e);
      }
    }
  }
}
