package dev.troupe.gfs.webhdfs;

import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.Gfs;
import dev.troupe.net.users.Users;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.http.javadsl.Http;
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

/** A WebHDFS port. Any node's port answers every request, through its own client of GFS. */
@InternalApi
public final class WebHdfsServer implements AutoCloseable {

  private static final int BACKLOG = 1024;

  /**
   * {@link ClientConnection} keeps the time. A URI may have two paths of 4,096 escaped bytes, or
   * the many sources of a CONCAT.
   */
  private static final String HTTP =
      """
      pekko.http.server {
        request-timeout = off
        linger-timeout = infinite
        pipelining-limit = 1
        default-host-header = localhost
        raw-request-uri-header = on
        parsing {
          max-content-length = infinite
          max-chunk-size = 1 MiB
          max-uri-length = 64 KiB
          max-header-count = 32
          max-header-value-length = 4 KiB
          uri-parsing-mode = relaxed
          modeled-header-parsing = off
          illegal-header-warnings = off
          ssl-session-attribute = on
          error-handler = "%s"
        }
      }"""
          .formatted(MalformedRequests.class.getName());

  /**
   * A node that may hold chunks.
   *
   * @param url of its WebHDFS port, without a path, if this port may send clients there now
   */
  public record Node(String name, String host, int dataPort, Optional<URI> url) {}

  /**
   * What a port needs.
   *
   * @param name of this node
   * @param port 0 for any
   * @param gfs asked for each request, so that the first may start the client
   * @param nodes all by name, this one included
   * @param tls makes each connection's engine, which checks clients' certificates
   */
  public record Setup(
      WebHdfsSettings settings,
      String name,
      int port,
      Supplier<Gfs> gfs,
      Supplier<Map<String, Node>> nodes,
      Optional<Supplier<SSLEngine>> tls) {}

  private final ActorSystem<?> system;
  private final Setup setup;
  private final Operations operations;
  private final BidiFlow<HttpResponse, SslTlsOutbound, SslTlsInbound, HttpRequest, NotUsed> http;
  private final Set<ClientConnection> connections = ConcurrentHashMap.newKeySet();
  private final Runnable endWatch;
  private volatile Tcp.ServerBinding binding;
  private volatile boolean closed;

  private WebHdfsServer(ActorSystem<?> system, Setup setup) {
    this.system = system;
    this.setup = setup;
    this.endWatch =
        Users.get(system).onChange(() -> connections.forEach(ClientConnection::dropIfRevoked));
    this.operations = new Operations(system, setup);
    this.http =
        Http.get(system)
            .serverLayer(
                ServerSettings.create(
                    ConfigFactory.parseString(HTTP).withFallback(system.settings().config())));
  }

  /** Completes when the port listens. */
  public static CompletionStage<WebHdfsServer> bind(ActorSystem<?> system, Setup setup) {
    WebHdfsSettings settings = setup.settings();
    if (settings.needsTls() && setup.tls().isEmpty()) {
      throw new IllegalArgumentException("a port beyond loopback, or with client-ca, needs TLS");
    }
    WebHdfsServer server = new WebHdfsServer(system, setup);
    // Half-closing lets a client finish its upload and then read why it was refused.
    return Tcp.get(system)
        .bind(
            settings.host().getHostAddress(),
            setup.port(),
            BACKLOG,
            List.of(TcpSO.tcpNoDelay(true)),
            true,
            Optional.of(settings.stallTimeout()))
        .mapAsyncUnordered(settings.maxConnections(), server::serve)
        .to(Sink.ignore())
        .run(system)
        .thenApply(
            bound -> {
              server.binding = bound;
              return server;
            });
  }

  private CompletionStage<Done> serve(Tcp.IncomingConnection socket) {
    if (!setup
        .settings()
        .access()
        .networks()
        .admit(socket.remoteAddress(), socket.localAddress(), "WebHDFS")) {
      socket.handleWith(Flow.fromSinkAndSource(Sink.cancelled(), Source.empty()), system);
      return CompletableFuture.completedFuture(Done.done());
    }
    ClientConnection connection = new ClientConnection(system, setup, this::isCrowded);
    connections.add(connection);
    if (closed) {
      connection.drop();
    }
    InetAddress client = socket.remoteAddress().getAddress();
    return connection
        .serve(
            socket.flow(), http, request -> operations.answer(request, client, connection::admit))
        .whenComplete((done, never) -> connections.remove(connection));
  }

  private boolean isCrowded() {
    return connections.size() > setup.settings().maxConnections() / 2;
  }

  /** The number at which it listens. */
  public int port() {
    return binding.localAddress().getPort();
  }

  /** How many are open. */
  public int connections() {
    return connections.size();
  }

  /** How many files are being read or written. */
  public int transfers() {
    return operations.transfers();
  }

  /** Stops listening and drops all connections. Unfinished uploads leave no file. */
  @Override
  public void close() {
    closed = true;
    endWatch.run();
    var unused = binding.unbind();
    connections.forEach(ClientConnection::drop);
  }
}
