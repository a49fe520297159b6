package dev.troupe.net.http;

import dev.troupe.net.tls.ClientPortTls;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.Shares;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.IgnoreCancel$;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.TLSProtocol.SessionBytes;
import org.apache.pekko.stream.TLSProtocol.SslTlsInbound;
import org.apache.pekko.stream.TLSProtocol.SslTlsOutbound;
import org.apache.pekko.stream.UniformFanOutShape;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Broadcast;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.GraphDSL;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.TLS;
import org.apache.pekko.stream.javadsl.TLSPlacebo;
import org.apache.pekko.stream.scaladsl.TcpAttributes;
import org.apache.pekko.util.ByteString;

/**
 * One client's connection. It is put together here, not by Pekko's {@code bind}, for what that does
 * not offer: {@link RequestLines}, a limit for headers that trickle in, and a count of connections
 * that includes those whose last answer is still being sent.
 *
 * <p>On a crowded port, those who do nothing must leave space for others. There a connection ends
 * with its answer, and soon if none of its requests has been let in.
 */
public final class HttpConnection {

  /** Elements that wait before TLS, where Pekko would keep 16. */
  private static final Attributes SHORT_QUEUES = Attributes.inputBuffer(2, 2);

  /** TLS hands over 16 KiB at a time, and Pekko would wake the socket's actor for each. */
  private static final Attributes JOINED_WRITES = TcpAttributes.tcpWriteBufferSize(128 << 10);

  private final ActorSystem<?> system;
  private final HttpPortSettings settings;
  private final InetAddress client;
  private final BooleanSupplier crowded;
  private final HttpShares shares;
  private final Shares.Holding place;
  private final RequestLines lines = new RequestLines();
  private final SharedKillSwitch drop = KillSwitches.shared("http-connection");

  // Guarded by this.
  private Cancellable timer = Cancellable.alreadyCancelled();
  private Cancellable untilAdmitted = Cancellable.alreadyCancelled();
  private int unanswered;
  private boolean ended;
  private BooleanSupplier allowed = () -> true;

  HttpConnection(
      ActorSystem<?> system,
      HttpPortSettings settings,
      InetAddress client,
      BooleanSupplier crowded,
      HttpShares shares) {
    this.shares = shares;
    this.place = shares.open();
    this.system = system;
    this.settings = settings;
    this.client = client;
    this.crowded = crowded;
  }

  /** Completes when the connection has ended, and never fails: that would end the listening. */
  CompletionStage<Done> serve(
      Flow<ByteString, ByteString, ?> socket,
      Optional<ClientPortTls> tls,
      BidiFlow<HttpResponse, SslTlsOutbound, SslTlsInbound, HttpRequest, NotUsed> http,
      Function<HttpRequest, CompletionStage<HttpResponse>> operations) {

    BidiFlow<SslTlsOutbound, SslTlsOutbound, SslTlsInbound, SslTlsInbound, NotUsed> escaping =
        BidiFlow.fromFunctions(
            out -> out,
            in ->
                in instanceof SessionBytes got
                    ? new SessionBytes(got.session(), lines.escaped(got.bytes()))
                    : in);
    Flow<ByteString, ByteString, CompletionStage<Done>> watched =
        Flow.of(ByteString.class)
            .via(drop.<ByteString>flow())
            .watchTermination((none, end) -> quietly(end))
            .via(socket)
            .via(drop.<ByteString>flow())
            .watchTermination((sent, end) -> sent.thenCombine(quietly(end), (both, done) -> done));
    awaitRequest(settings.requestWait());
    awaitAdmission(settings.crowdedWait());
    return Flow.of(HttpRequest.class)
        .mapAsync(1, request -> answer(request, operations))
        .join(http.atop(escaping).atop(layer(tls)))
        .joinMat(tls.isPresent() ? readToItsEnd(watched) : watched, Keep.right())
        .addAttributes(tls.isPresent() ? SHORT_QUEUES.and(JOINED_WRITES) : SHORT_QUEUES)
        .run(system)
        .whenComplete((done, never) -> end());
  }

  /**
   * TLS stops reading once the last answer is out. The socket would then be reset under a client
   * that still sends its upload, and that client would never read why it was refused. The wait for
   * the next request limits how long it may go on.
   */
  private static <M> Flow<ByteString, ByteString, M> readToItsEnd(
      Flow<ByteString, ByteString, M> socket) {
    return socket.via(
        GraphDSL.create(
            graph -> {
              UniformFanOutShape<ByteString, ByteString> both =
                  graph.add(Broadcast.<ByteString>create(2, false));
              graph.from(both.out(1)).to(graph.add(Sink.<ByteString>ignore()));
              return FlowShape.of(both.in(), both.out(0));
            }));
  }

  private static CompletionStage<Done> quietly(CompletionStage<Done> end) {
    CompletableFuture<Done> ended = new CompletableFuture<>();
    var unused =
        end.whenCompleteAsync((done, broken) -> ended.complete(Done.done()), Runnable::run);
    return ended;
  }

  private static BidiFlow<SslTlsOutbound, ByteString, ByteString, SslTlsInbound, NotUsed> layer(
      Optional<ClientPortTls> tls) {
    return tls.isPresent()
        ? TLS.create(tls.get()::engine, IgnoreCancel$.MODULE$)
        : BidiFlow.<SslTlsOutbound, SslTlsOutbound, SessionBytes, SslTlsInbound>fromFunctions(
                out -> out, in -> in)
            .atop(TLSPlacebo.getInstance());
  }

  private CompletionStage<HttpResponse> answer(
      HttpRequest request, Function<HttpRequest, CompletionStage<HttpResponse>> operations) {
    begin();
    return operations
        .apply(request)
        .thenApply(this::watched)
        .thenApply(
            response ->
                crowded.getAsBoolean() || lines.hasLostTrack() ? closing(response) : response);
  }

  /** The same answer as its connection's last. */
  public static HttpResponse closing(HttpResponse response) {
    return response.getHeader("Connection").isPresent()
        ? response
        : response.addHeader(Connection.create("close"));
  }

  private HttpResponse watched(HttpResponse response) {
    HttpEntity body = response.entity();
    if (body instanceof HttpEntity.Strict || body.isCloseDelimited()) {
      answered(settings.requestWait());
      return response;
    }
    // The end of a long answer waits in buffers for a slow reader, who must not be dropped sooner.
    Source<ByteString, ?> bytes =
        body.getDataBytes()
            .watchTermination(
                (none, end) -> quietly(end).thenRun(() -> answered(settings.stallTimeout())));
    OptionalLong length = body.getContentLengthOption();
    return length.isPresent()
        ? response.withEntity(HttpEntities.create(body.getContentType(), length.getAsLong(), bytes))
        : response.withEntity(HttpEntities.createChunked(body.getContentType(), bytes));
  }

  private synchronized void begin() {
    if (unanswered++ == 0) {
      allowed = () -> true;
    }
    timer.cancel();
  }

  private synchronized void answered(Duration wait) {
    if (--unanswered == 0) {
      awaitRequest(wait);
    }
  }

  private synchronized void awaitRequest(Duration wait) {
    if (!ended) {
      timer = system.scheduler().scheduleOnce(wait, this::drop, system.executionContext());
    }
  }

  private synchronized void awaitAdmission(Duration wait) {
    Runnable makeSpace =
        () -> {
          if (crowded.getAsBoolean()) {
            drop();
          }
        };
    untilAdmitted =
        system.scheduler().scheduleWithFixedDelay(wait, wait, makeSpace, system.executionContext());
  }

  public InetAddress client() {
    return client;
  }

  /**
   * Lets a request in, once its user's share of the port has space for this connection.
   *
   * @param mayContinue is asked whenever the list of users changes
   * @param busy makes the failure of a request that gets no space
   */
  public CompletionStage<Void> admit(
      Optional<Login> user, BooleanSupplier mayContinue, Function<String, RuntimeException> busy) {
    synchronized (this) {
      untilAdmitted.cancel();
      allowed = mayContinue;
    }
    return shares
        .take(place, user)
        .thenAccept(
            refusal -> {
              if (refusal.isPresent()) {
                throw busy.apply(refusal.get());
              }
            });
  }

  /** Ends a transfer whose client has lost the right to it. */
  synchronized void dropIfRevoked() {
    if (unanswered > 0 && !allowed.getAsBoolean()) {
      drop();
    }
  }

  private synchronized void end() {
    ended = true;
    place.close();
    timer.cancel();
    untilAdmitted.cancel();
  }

  void drop() {
    drop.abort(new IOException("the port has dropped the connection"));
  }
}
