package dev.troupe.net.http;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.peer.AllowedAccounts;
import dev.troupe.net.port.BrowserGuard;
import dev.troupe.net.port.ConnectionLimit;
import dev.troupe.net.restore.RestoreGate;
import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.ClientPortTls;
import dev.troupe.net.users.Users;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.io.TcpSO;
import org.apache.pekko.stream.TLSProtocol.SslTlsInbound;
import org.apache.pekko.stream.TLSProtocol.SslTlsOutbound;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.Tcp;

/**
 * Listens for outside clients of an HTTP protocol, and takes those that its settings allow. Beyond
 * the limit of connections they wait in the backlog, since a connection soon ends on a full port.
 */
public final class HttpPort implements AutoCloseable {

  private static final int BACKLOG = 1024;

  /**
   * {@link HttpConnection} keeps the time. A URI may have two paths of 4,096 escaped bytes, or the
   * many sources of a CONCAT in WebHDFS.
   */
  private static final String HTTP =
      """
      pekko.http.server {
        request-timeout = off
        linger-timeout = infinite
        pipelining-limit = 1
        transparent-head-requests = off
        default-host-header = localhost
        raw-request-uri-header = on
        parsing {
          max-content-length = infinite
          max-chunk-size = 1 MiB
          max-uri-length = 64 KiB
          max-header-count = 38
          max-header-value-length = 4 KiB
          uri-parsing-mode = relaxed
          modeled-header-parsing = off
          illegal-header-warnings = off
          error-logging-verbosity = off
          ssl-session-attribute = on
          error-handler = "%s"
          %s
        }
      }""";

  private final ActorSystem<?> system;
  private final String name;
  private final HttpPortSettings settings;
  private final HttpProtocol protocol;
  private final Optional<ClientPortTls> tls;
  private final ConnectionLimit limit;
  private final HttpShares shares;
  private final BidiFlow<HttpResponse, SslTlsOutbound, SslTlsInbound, HttpRequest, NotUsed> http;
  private final Set<HttpConnection> connections = ConcurrentHashMap.newKeySet();
  private volatile Runnable endWatch;
  private volatile Tcp.ServerBinding binding;
  private volatile boolean closed;

  private HttpPort(
      ActorSystem<?> system, String name, HttpPortSettings settings, HttpProtocol protocol)
      throws BadTlsFile {
    this.system = system;
    this.name = name;
    this.settings = settings;
    this.protocol = protocol;
    this.tls = settings.access().openTls(name);
    tls.ifPresent(
        it -> it.onRefusedCertificate(() -> Audit.get(system).certificateRefused(name, null)));
    this.limit = settings.access().newLimit();
    this.shares = new HttpShares(system, limit.shares(), settings.requestWait());
    Config own =
        ConfigFactory.parseString(
            HTTP.formatted(protocol.malformed().getName(), protocol.parsing()));
    this.http =
        Http.get(system)
            .serverLayer(ServerSettings.create(own.withFallback(system.settings().config())));
  }

  /** Completes when the port listens at this number, or at any for 0. The name is for the log. */
  public static CompletionStage<HttpPort> bind(
      ActorSystem<?> system,
      String name,
      HttpPortSettings settings,
      int number,
      HttpProtocol protocol) {
    try {
      return new HttpPort(system, name, settings, protocol).listen(number);
    } catch (BadTlsFile e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private CompletionStage<HttpPort> listen(int number) {
    // Half-closing lets a client finish its upload and then read why it was refused.
    return Tcp.get(system)
        .bind(
            settings.access().address().getHostAddress(),
            number,
            BACKLOG,
            List.of(TcpSO.tcpNoDelay(true)),
            true,
            Optional.of(settings.stallTimeout()))
        .mapAsyncUnordered(settings.access().maxConnections(), this::serve)
        .to(Sink.ignore())
        .run(system)
        .thenApply(
            bound -> {
              binding = bound;
              endWatch =
                  Users.get(system)
                      .onChange(() -> connections.forEach(HttpConnection::dropIfRevoked));
              return this;
            });
  }

  private CompletionStage<Done> serve(Tcp.IncomingConnection socket) {
    if (!settings.access().networks().admit(socket.remoteAddress(), socket.localAddress(), name)
        || !limit.enter()) {
      socket.handleWith(Flow.fromSinkAndSource(Sink.cancelled(), Source.empty()), system);
      return CompletableFuture.completedFuture(Done.done());
    }
    Optional<String> stranger =
        settings.access().stranger(socket.localAddress(), socket.remoteAddress());
    var connection =
        new HttpConnection(
            system, settings, socket.remoteAddress().getAddress(), limit::isCrowded, shares);
    connections.add(connection);
    if (closed) {
      connection.drop();
    }
    return connection
        .serve(
            socket.flow(),
            tls,
            http,
            request ->
                protocol.isPublic()
                    ? unlessStranger(stranger, request, () -> protocol.answer(request, connection))
                    : Users.get(system)
                        .whenKnown()
                        .thenCompose(known -> answer(request, connection, stranger)))
        .whenComplete(
            (done, never) -> {
              connections.remove(connection);
              limit.leave();
            });
  }

  private CompletionStage<HttpResponse> unlessStranger(
      Optional<String> stranger,
      HttpRequest request,
      Supplier<CompletionStage<HttpResponse>> answer) {
    if (stranger.isEmpty()) {
      return answer.get();
    }
    AllowedAccounts.log(name, stranger.get());
    return CompletableFuture.completedFuture(
        HttpConnection.closing(protocol.forbidden(request, stranger.get())));
  }

  private CompletionStage<HttpResponse> answer(
      HttpRequest request, HttpConnection connection, Optional<String> stranger) {
    if (!Users.get(system).areKnown()) {
      return CompletableFuture.completedFuture(
          HttpResponse.create().withStatus(503).withEntity("this node lacks the list of users"));
    }
    if (Users.get(system).gate().isClosed(protocol.role())) {
      return CompletableFuture.completedFuture(
          HttpResponse.create().withStatus(503).withEntity(RestoreGate.WHY));
    }
    String host = request.getUri().getHost().address();
    String why;
    if (!protocol.admitsWebPages()
        && BrowserGuard.TYPED_URLS.refuses(key -> request.getHeader(key).map(HttpHeader::value))) {
      why = "this port takes no requests of web pages";
    } else if (!protocol.authenticates() && BrowserGuard.isForeign(host)) {
      why = "this port answers only as localhost or at an IP address, not as " + host;
    } else {
      boolean demandsLogin = protocol.authenticates() || Users.get(system).areRequired();
      return unlessStranger(
          stranger.filter(it -> !demandsLogin),
          request,
          () -> protocol.answer(request, connection));
    }
    return CompletableFuture.completedFuture(protocol.forbidden(request, why));
  }

  /** The number at which it listens. */
  public int port() {
    return binding.localAddress().getPort();
  }

  /** How many are open. */
  public int connections() {
    return limit.open();
  }

  /** Stops listening and drops all connections. */
  @Override
  public void close() {
    closed = true;
    endWatch.run();
    var unused = binding.unbind();
    connections.forEach(HttpConnection::drop);
  }
}
