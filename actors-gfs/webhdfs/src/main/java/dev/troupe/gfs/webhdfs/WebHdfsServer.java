package dev.troupe.gfs.webhdfs;

import dev.troupe.gfs.Gfs;
import dev.troupe.net.http.HttpPort;
import dev.troupe.net.http.HttpPortSettings;
import dev.troupe.net.tls.PemFiles;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/** A WebHDFS port. Any node's port answers every request, through its own client of GFS. */
public final class WebHdfsServer implements AutoCloseable {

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
   * @param tls the port's certificate, and the authorities of its clients'
   */
  public record Setup(
      WebHdfsSettings settings,
      String name,
      int port,
      Supplier<Gfs> gfs,
      Supplier<Map<String, Node>> nodes,
      Optional<PemFiles> tls) {}

  private final HttpPort port;
  private final Operations operations;

  private WebHdfsServer(HttpPort port, Operations operations) {
    this.port = port;
    this.operations = operations;
  }

  /** Completes when the port listens. */
  public static CompletionStage<WebHdfsServer> bind(ActorSystem<?> system, Setup setup) {
    WebHdfsSettings settings = setup.settings();
    if (settings.needsTls() && setup.tls().isEmpty()) {
      throw new IllegalArgumentException("a port beyond loopback, or with client-ca, needs TLS");
    }
    Operations operations = new Operations(system, setup);
    HttpPortSettings http = settings.http().with(settings.access().showing(setup.tls()));
    return HttpPort.bind(system, "WebHDFS", http, setup.port(), operations)
        .thenApply(port -> new WebHdfsServer(port, operations));
  }

  /** The number at which it listens. */
  public int port() {
    return port.port();
  }

  /** How many are open. */
  public int connections() {
    return port.connections();
  }

  /** How many files are being read or written. */
  public int transfers() {
    return operations.transfers();
  }

  /** Stops listening and drops all connections. Unfinished uploads leave no file. */
  @Override
  public void close() {
    port.close();
  }
}
